//! `etcdctl get`: which keys it asks for, and in which order.
//!
//! The member sends a key or all with a prefix. What else the flags ask for is done here.

use podlab_engine::Sort;
use podlab_machine::data::etcd::{Call, Entry};
use podlab_machine::guest::CommandError;
use podlab_pflag::{Text, flags};

use super::options::Format;
use super::syntax::{ConsistencyFlag, FormatFlag};
use super::{bad_arguments, bad_feature};

flags! {
    pub(super) struct GetFlags {
        consistency: ConsistencyFlag,
        format: FormatFlag,
        order: Text,
        sort_by: Text,
        limit: Option<i64>,
        prefix: bool,
        from_key: bool,
        rev: Option<i64>,
        keys_only: bool,
        count_only: bool,
        print_value_only: bool,
        min_create_rev: Option<i64>,
        max_create_rev: Option<i64>,
        min_mod_rev: Option<i64>,
        max_mod_rev: Option<i64>,
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Query {
    key: String,
    extent: Extent,
    revision: u64,
    is_serializable: bool,
    /// 0 for none.
    limit: usize,
    target: SortTarget,
    is_descending: bool,
    created: Bounds,
    modified: Bounds,
    pub(super) shown: Shown,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Extent {
    Key,
    Prefix,
    /// From the key up to this one, or to the last.
    Until(Option<String>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SortTarget {
    Key,
    Create,
    Modify,
    Value,
    Version,
}

/// Of revisions; 0 is no bound.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Bounds {
    min: u64,
    max: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shown {
    All,
    Keys,
    Values,
    Count,
}

/// The answer to a query.
pub(super) struct Found<'e> {
    pub(super) entries: Vec<&'e Entry>,
    /// The keys in the range, whatever the limit and the bounds.
    pub(super) count: usize,
    pub(super) has_more: bool,
}

impl Query {
    pub(super) fn parse(operands: &[&str], flags: &GetFlags) -> Result<Self, CommandError> {
        let [key, rest @ ..] = operands else {
            let text =
                "get command needs one argument as key and an optional argument as range_end";
            return Err(bad_arguments(text));
        };

        let order = flags.order.or_empty();
        let is_descending = match order.to_uppercase().as_str() {
            "" | "ASCEND" => false,
            "DESCEND" => true,
            _ => return Err(bad_feature(&format!("bad sort order {order}"))),
        };
        // A negative number counts as none, like 0.
        let number = |flag: Option<i64>| flag.map_or(0, |number| number.max(0).unsigned_abs());
        let bounds = |min, max| Bounds { min: number(min), max: number(max) };

        Ok(Self {
            key: (*key).to_owned(),
            extent: extent(rest.first().copied(), flags)?,
            revision: number(flags.rev),
            is_serializable: flags.consistency.is_serializable()?,
            limit: usize::try_from(number(flags.limit)).unwrap_or(0),
            target: sort_target(flags.sort_by.or_empty())?,
            is_descending,
            created: bounds(flags.min_create_rev, flags.max_create_rev),
            modified: bounds(flags.min_mod_rev, flags.max_mod_rev),
            shown: shown(flags)?,
        })
    }

    /// Whether the member's answer is the query's already.
    fn is_plain(&self) -> bool {
        !matches!(self.extent, Extent::Until(_))
            && self.target == SortTarget::Key
            && !self.is_descending
            && [self.created, self.modified] == [Bounds::default(); 2]
    }

    pub(super) fn call(&self) -> Call {
        Call::Range {
            key: if let Extent::Until(_) = self.extent { String::new() } else { self.key.clone() },
            is_prefix: self.extent != Extent::Key,
            limit: if self.is_plain() { self.limit } else { 0 },
            revision: self.revision,
            is_serializable: self.is_serializable,
        }
    }

    /// `sent` are the entries of the member, and `count` is how many it has found.
    pub(super) fn select<'e>(&self, sent: &'e [Entry], mut count: usize) -> Found<'e> {
        let mut entries: Vec<&Entry> = sent.iter().collect();
        if let Extent::Until(end) = &self.extent {
            entries.retain(|it| it.key >= self.key && end.as_ref().is_none_or(|end| it.key < *end));
            count = entries.len();
        }

        entries
            .retain(|it| self.created.allow(it.revisions.0) && self.modified.allow(it.revisions.1));
        entries.stable_sort_by(|one, other| match self.target {
            SortTarget::Key => one.key.cmp(&other.key),
            SortTarget::Create => one.revisions.0.cmp(&other.revisions.0),
            SortTarget::Modify => one.revisions.1.cmp(&other.revisions.1),
            SortTarget::Value => one.bytes().cmp(other.bytes()),
            SortTarget::Version => one.version.cmp(&other.version),
        });
        if self.is_descending {
            entries.reverse();
        }

        let matching = if self.is_plain() { count } else { entries.len() };
        let has_more = self.shown != Shown::Count && self.limit > 0 && matching > self.limit;
        match self.shown {
            Shown::Count => entries.clear(),
            _ if has_more => entries.truncate(self.limit),
            _ => {}
        }
        Found { entries, count, has_more }
    }
}

impl Bounds {
    fn allow(self, revision: u64) -> bool {
        revision >= self.min && (self.max == 0 || revision <= self.max)
    }
}

fn extent(end: Option<&str>, flags: &GetFlags) -> Result<Extent, CommandError> {
    match (flags.prefix, flags.from_key, end) {
        (true, true, _) => Err(bad_arguments(
            "`--prefix` and `--from-key` cannot be set at the same time, choose one",
        )),
        (false, false, None) => Ok(Extent::Key),
        (false, false, Some(end)) => Ok(Extent::Until(Some(end.to_owned()))),
        (_, _, Some(_)) => Err(bad_arguments(
            "too many arguments, only accept one argument when `--prefix` or `--from-key` is set",
        )),
        (true, false, None) => Ok(Extent::Prefix),
        (false, true, None) => Ok(Extent::Until(None)),
    }
}

fn sort_target(name: &str) -> Result<SortTarget, CommandError> {
    Ok(match name.to_uppercase().as_str() {
        "" | "KEY" => SortTarget::Key,
        "CREATE" => SortTarget::Create,
        "MODIFY" => SortTarget::Modify,
        "VALUE" => SortTarget::Value,
        "VERSION" => SortTarget::Version,
        _ => return Err(bad_feature(&format!("bad sort target {name}"))),
    })
}

fn shown(flags: &GetFlags) -> Result<Shown, CommandError> {
    let format = flags.format.parse()?;
    let keys = flags.keys_only;
    let count = flags.count_only;
    let values = flags.print_value_only;

    let mistake = match format {
        _ if keys && count => {
            "`--keys-only` and `--count-only` cannot be set at the same time, choose one"
        }
        Format::Simple | Format::Table | Format::Json if count => {
            "--count-only is only for `--write-out=fields`"
        }
        Format::Table | Format::Json | Format::Fields if values => {
            "print-value-only is only for `--write-out=simple`"
        }
        _ if keys => return Ok(Shown::Keys),
        _ if count => return Ok(Shown::Count),
        _ if values => return Ok(Shown::Values),
        _ => return Ok(Shown::All),
    };
    Err(bad_arguments(mistake))
}
