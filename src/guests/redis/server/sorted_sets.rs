//! Redis sorted set commands.

use std::ops::Range;
use std::sync::Arc;

use indexmap::IndexMap;
use podlab_engine::{Sort, SortedSet};

use super::call::{Call, CommandResult, parse_float, resolve_range};
use super::error::{RedisError, SYNTAX};
use super::keys::{ScanOptions, optional_count};
use super::resp::{Reply, Text};
use super::strings::float_reply;
use super::value::Sorted;

const NOT_A_SCORE: &str = "ERR resulting score is not a number (NaN)";

fn position_of(set: &Sorted, member: &Text) -> Option<usize> {
    set.iter().position(|(_, own)| own == member)
}

/// Inserts in score order; ties are ordered by the members' bytes.
fn put(set: &mut Sorted, new: f64, member: &Text) {
    if let Some(at) = position_of(set, member) {
        set.remove(at);
    }
    let at = set
        .partition_point(|(old, own)| *old < new || (*old).total_cmp(&new).is_eq() && own < member);
    // Adding 0.0 turns -0.0 into 0.0.
    set.insert(at, (new + 0.0, Arc::clone(member)));
}

/// More lookups than this use a hash map.
const LINEAR_LOOKUPS_MAX: usize = 16;

/// Reads and updates scores: in place for few members, otherwise in a map that `finish` sorts back.
struct ScoreEditor<'s> {
    set: &'s mut Sorted,
    table: Option<IndexMap<Text, f64>>,
}

impl<'s> ScoreEditor<'s> {
    /// `count` is the expected number of lookups.
    fn new(set: &'s mut Sorted, count: usize) -> Self {
        let table = (count > LINEAR_LOOKUPS_MAX)
            .then(|| set.iter().map(|(score, member)| (Arc::clone(member), *score)).collect());
        Self { set, table }
    }

    fn get(&self, member: &Text) -> Option<f64> {
        match &self.table {
            Some(table) => table.get(member).copied(),
            None => position_of(self.set, member).map(|at| self.set[at].0),
        }
    }

    fn put(&mut self, new: f64, member: &Text) {
        match &mut self.table {
            // Adding 0.0 turns -0.0 into 0.0.
            Some(table) => drop(table.insert(Arc::clone(member), new + 0.0)),
            None => put(self.set, new, member),
        }
    }

    fn finish(self) {
        if let Some(table) = self.table {
            *self.set = table.into_iter().map(|(member, score)| (score, member)).collect();
            self.set.stable_sort_by(|(one, member), (two, other)| {
                one.total_cmp(two).then_with(|| member.cmp(other))
            });
        }
    }
}

#[derive(Default)]
struct ZaddOptions {
    only_new: bool,
    only_existing: bool,
    greater: bool,
    less: bool,
    counts_changed: bool,
    increments: bool,
}

impl ZaddOptions {
    /// Also returns the index of the first score.
    fn parse(call: &Call<'_>) -> Result<(Self, usize), RedisError> {
        let mut options = Self::default();
        let mut index = 2;
        loop {
            match call.option(index).as_str() {
                "nx" => options.only_new = true,
                "xx" => options.only_existing = true,
                "gt" => options.greater = true,
                "lt" => options.less = true,
                "ch" => options.counts_changed = true,
                "incr" => options.increments = true,
                _ => break,
            }
            index += 1;
        }

        if options.only_new && options.only_existing {
            return Err("ERR XX and NX options at the same time are not compatible".into());
        }
        if options.greater && options.less || options.only_new && (options.greater || options.less)
        {
            return Err("ERR GT, LT, and/or NX options at the same time are not compatible".into());
        }
        Ok((options, index))
    }

    fn allow(&self, old: Option<f64>, new: f64) -> bool {
        match old {
            None => !self.only_existing,
            Some(old) => !(self.only_new || self.greater && new <= old || self.less && new >= old),
        }
    }
}

pub(super) fn add(call: &mut Call<'_>) -> CommandResult {
    let (options, from) = ZaddOptions::parse(call)?;
    let (pairs, rest) = call.args_from(from).as_chunks::<2>();
    if pairs.is_empty() || !rest.is_empty() {
        return Err(SYNTAX.into());
    }
    if options.increments && pairs.len() > 1 {
        return Err("ERR INCR option supports a single increment-element pair".into());
    }

    let scores =
        pairs.iter().map(|[score, member]| parse_float(score).map(|score| (score, member)));
    let scores: Vec<(f64, &Text)> =
        scores.collect::<Option<_>>().ok_or(RedisError::from("ERR value is not a valid float"))?;

    call.db.modify(call.key(), |set: &mut Sorted| {
        let mut added = 0;
        let mut changed = 0;
        let mut last = None;
        let mut scores_by_member = ScoreEditor::new(set, scores.len());
        for (given, member) in scores {
            let old = scores_by_member.get(member);
            let new = if options.increments { old.unwrap_or(0.0) + given } else { given };
            if new.is_nan() {
                return (0, Err(NOT_A_SCORE.into()));
            }
            if !options.allow(old, new) {
                continue;
            }
            last = Some(new);
            added += usize::from(old.is_none());
            changed += usize::from(old != Some(new));
            scores_by_member.put(new, member);
        }
        scores_by_member.finish();

        let reply = if options.increments {
            last.map_or(Reply::Nil, float_reply)
        } else {
            Reply::count(if options.counts_changed { changed } else { added })
        };
        (changed, Ok(reply))
    })?
}

pub(super) fn incrby(call: &mut Call<'_>) -> CommandResult {
    let step = call.float(2)?;
    let member = &call.args[3];
    call.db.modify(call.key(), |set: &mut Sorted| {
        let new = position_of(set, member).map_or(0.0, |at| set[at].0) + step;
        if new.is_nan() {
            return (0, Err(NOT_A_SCORE.into()));
        }
        put(set, new, member);
        (1, Ok(float_reply(new)))
    })?
}

pub(super) fn rem(call: &mut Call<'_>) -> CommandResult {
    let members: SortedSet<&Text> = call.args_from(2).iter().collect();
    remove(call, |set| set.retain(|(_, member)| !members.contains(member)))
}

fn remove(call: &mut Call<'_>, update: impl FnOnce(&mut Sorted)) -> CommandResult {
    call.db.modify(call.key(), |set: &mut Sorted| {
        let before = set.len();
        update(set);
        (before - set.len(), Reply::count(before - set.len()))
    })
}

/// `ZSCORE`, `ZMSCORE`.
pub(super) fn scores(call: &mut Call<'_>) -> CommandResult {
    let set = call.db.read::<Sorted>(call.key())?;
    let members = call.args_from(2);
    let index: Option<IndexMap<&Text, f64>> = (members.len() > LINEAR_LOOKUPS_MAX)
        .then(|| set.iter().map(|(score, member)| (member, *score)).collect());

    let scores = members.iter().map(|member| match &index {
        Some(index) => index.get(member).copied(),
        None => position_of(&set, member).map(|at| set[at].0),
    });
    let mut found = scores.map(|score| score.map_or(Reply::Nil, float_reply));
    Ok(if call.name == "zmscore" {
        Reply::List(found.collect())
    } else {
        found.next().unwrap_or(Reply::Nil)
    })
}

pub(super) fn len(call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::count(call.db.read::<Sorted>(call.key())?.len()))
}

/// `ZRANK`, `ZREVRANK`.
pub(super) fn rank(call: &mut Call<'_>) -> CommandResult {
    let set = call.db.read::<Sorted>(call.key())?;
    let with_score = match (call.args.len(), call.option(3).as_str()) {
        (3, _) => false,
        (4, "withscore") => true,
        _ => return Err(SYNTAX.into()),
    };

    let Some(at) = position_of(&set, &call.args[2]) else { return Ok(Reply::Nil) };
    let rank = Reply::count(if call.name == "zrank" { at } else { set.len() - 1 - at });
    Ok(if with_score { Reply::List(vec![rank, float_reply(set[at].0)]) } else { rank })
}

/// The positions of the members whose scores are within two bounds.
fn score_range(set: &Sorted, low: &[u8], high: &[u8]) -> Result<Range<usize>, RedisError> {
    let (low, is_above) = parse_bound(low)?;
    let (high, is_below) = parse_bound(high)?;
    let start = set.partition_point(|(score, _)| *score < low || is_above && *score <= low);
    let end = set.partition_point(|(score, _)| *score < high || !is_below && *score <= high);
    Ok(start..end.max(start))
}

/// A score, and whether it is exclusive, which a leading `(` says.
fn parse_bound(text: &[u8]) -> Result<(f64, bool), RedisError> {
    let (text, is_open) = text.strip_prefix(b"(").map_or((text, false), |text| (text, true));
    parse_float(text)
        .map(|score| (score, is_open))
        .ok_or(RedisError::from("ERR min or max is not a float"))
}

/// `ZRANGE`, `ZREVRANGE`, `ZRANGEBYSCORE`, `ZREVRANGEBYSCORE`.
pub(super) fn zrange(call: &mut Call<'_>) -> CommandResult {
    let mut by_score = call.name.ends_with("byscore");
    let mut is_backwards = call.name.starts_with("zrev");
    let mut with_scores = false;
    let mut limit = None;
    let mut index = 4;
    while index < call.args.len() {
        match call.option(index).as_str() {
            "withscores" => with_scores = true,
            "rev" if call.name == "zrange" => is_backwards = true,
            "byscore" if call.name == "zrange" => by_score = true,
            "bylex" if call.name == "zrange" => {
                return Err("ERR podlab does not model ZRANGE … BYLEX".into());
            }
            "limit" => {
                limit = Some((call.number(index + 1)?, call.number(index + 2)?));
                index += 2;
            }
            _ => return Err(SYNTAX.into()),
        }
        index += 1;
    }

    if limit.is_some() && !by_score {
        return Err(
            "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX"
                .into(),
        );
    }

    let set = call.db.read::<Sorted>(call.key())?;
    let found = if by_score {
        // A reversed range by score is given as maximum, then minimum.
        let (low, high) = if is_backwards { (3, 2) } else { (2, 3) };
        score_range(&set, &call.args[low], &call.args[high])?
    } else {
        let found = resolve_range(call.number(2)?, call.number(3)?, set.len());
        if is_backwards { set.len() - found.end..set.len() - found.start } else { found }
    };

    let mut found: Vec<&(f64, Text)> = set[found].iter().collect();
    if is_backwards {
        found.reverse();
    }

    // A negative offset selects nothing, and a negative count selects all that remain.
    let (skipped, max_count) = limit.unwrap_or((0, -1));
    let skipped = usize::try_from(skipped).unwrap_or(usize::MAX);
    let max_count = usize::try_from(max_count).unwrap_or(usize::MAX);
    Ok(members_reply(found.into_iter().skip(skipped).take(max_count), with_scores))
}

fn members_reply<'s>(found: impl Iterator<Item = &'s (f64, Text)>, with_scores: bool) -> Reply {
    let parts = found.flat_map(|(own, member)| {
        [Some(Reply::Text(Arc::clone(member))), with_scores.then(|| float_reply(*own))]
    });
    Reply::List(parts.flatten().collect())
}

pub(super) fn count(call: &mut Call<'_>) -> CommandResult {
    let set = call.db.read::<Sorted>(call.key())?;
    Ok(Reply::count(score_range(&set, &call.args[2], &call.args[3])?.len()))
}

/// `ZPOPMIN`, `ZPOPMAX`.
pub(super) fn pop(call: &mut Call<'_>) -> CommandResult {
    let count = optional_count(call, 2)?.unwrap_or(1);
    let is_least = call.name == "zpopmin";
    call.db.modify(call.key(), |set: &mut Sorted| {
        let count = count.min(set.len());
        let taken: Vec<(f64, Text)> = if is_least {
            set.drain(..count).collect()
        } else {
            set.drain(set.len() - count..).rev().collect()
        };
        (taken.len(), members_reply(taken.iter(), true))
    })
}

/// `ZREMRANGEBYRANK`, `ZREMRANGEBYSCORE`.
pub(super) fn remrange(call: &mut Call<'_>) -> CommandResult {
    let set = call.db.read::<Sorted>(call.key())?;
    let found = match call.name {
        "zremrangebyrank" => resolve_range(call.number(2)?, call.number(3)?, set.len()),
        _ => score_range(&set, &call.args[2], &call.args[3])?,
    };

    // With this reference gone, `modify` need not copy the set.
    drop(set);
    remove(call, |set| drop(set.drain(found)))
}

/// `ZSCAN`. All members come on the first page.
pub(super) fn scan(call: &mut Call<'_>) -> CommandResult {
    let options = ScanOptions::parse(call, 3)?;
    let set = call.db.read::<Sorted>(call.key())?;
    let found = set.iter().filter(|(_, member)| options.matches(member));
    Ok(Reply::List(vec![Reply::text("0"), members_reply(found, true)]))
}
