//! `kubectl describe`: everything about an object, its events included.
//!
//! Source: `kubectl/pkg/cmd/describe/describe.go`.

use podlab_apiserver::Reason;
use podlab_model::{Kind, Object, ObjectKey};
use podlab_printers::describe::related_queries;
use podlab_printers::{Related, describe};

use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
use crate::manifests::FileFlags;
use crate::resources::{self, FetchResult, FetchedObject, Query, Selection};
use crate::session::Session;

flags! {
    pub(crate) struct DescribeFlags {
        args: Args,
        all_namespaces: bool as 'A',
        selector: Text as 'l',
        show_events: Option<bool>,
        _chunk_size: Ignored<Option<i64>>,
        files: FileFlags,
    }
}

impl DescribeFlags {
    fn query(&self) -> Query<'_> {
        Query {
            all_namespaces: self.all_namespaces,
            selector: self.selector.get(),
            selects_as_written: true,
            ..Query::files(&self.files)
        }
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &DescribeFlags) -> Result<(), Failure> {
    if flags.args.is_empty() && !flags.files.are_given() {
        return Err(Failure::client(
            "You must specify the type of resource to describe. Use \"kubectl api-resources\" for \
             a complete list of supported resources.",
        ));
    }

    let selection = flags.query().select(session, &flags.args, true)?;
    let is_listed = matches!(selection, Selection::Kinds(_));
    let FetchResult { mut items, mut failures, .. } = flags.query().fetch(session, selection)?;

    // With two arguments, the second is tried as a prefix if an object is not found.
    let mut by_prefix = false;
    if let ([type_, prefix], [missing]) = (&flags.args[..], &failures[..])
        && missing.is(Reason::NotFound)
    {
        items = find_by_prefix(session, type_, prefix)?;
        by_prefix = !items.is_empty();
        if by_prefix {
            failures.clear();
        }
    }

    // By default, events are shown only for a single object that was not matched by prefix.
    let is_one = items.len() == 1 && !by_prefix && failures.is_empty();
    let with_events = flags.show_events.unwrap_or(is_one);
    let texts = session.each(&items, &mut failures, |session, item| {
        // Each object is read again, so the right to list it is not enough.
        let is_unread = is_listed || by_prefix;
        let object = if is_unread { session.get(&item.object.key())? } else { item.object.clone() };
        description(session, &object, with_events)
    })?;

    for (index, text) in texts.into_iter().enumerate() {
        session.out(&match (by_prefix, index) {
            (true, _) => format!("{text}\n"),
            (false, 0) => text,
            (false, _) => format!("\n\n{text}"),
        });
    }

    if items.is_empty() && failures.is_empty() {
        let namespace = session.namespace();
        session.err(&if flags.all_namespaces {
            "No resources found\n".to_owned()
        } else {
            format!("No resources found in {namespace} namespace.\n")
        });
    }
    Failure::aggregate(failures)
}

/// The objects whose names begin with the name that was not found.
fn find_by_prefix(
    session: &mut Session<'_>,
    type_: &str,
    prefix: &str,
) -> Result<Vec<FetchedObject>, Failure> {
    if type_.contains('/') {
        return Ok(Vec::new());
    }
    if type_.contains(',') {
        return Err(Failure::client("you may only specify a single resource type"));
    }

    let kind = resources::resolve_kind(session, type_)?;
    let list = Query::default().list(session, kind)?;
    let named = list.items.into_iter().filter(|object| object.name().starts_with(prefix));
    Ok(named.map(FetchedObject::from).collect())
}

/// Fetches the related objects and describes `object`. As in kubectl, related objects that cannot
/// be read are omitted.
pub(crate) fn description(
    session: &mut Session<'_>,
    object: &Object,
    with_events: bool,
) -> Result<String, Failure> {
    let mut objects = Vec::new();
    for query in
        related_queries(object).into_iter().filter(|query| with_events || query.kind != Kind::Event)
    {
        let found = if query.name.is_empty() {
            let list = session.list(
                query.kind,
                &query.namespace,
                &query.label_selector,
                &query.field_selector,
            );
            list.map(|list| list.items)
        } else {
            let key = ObjectKey::new(query.kind, query.namespace, query.name);
            session.get(&key).map(|object| vec![object])
        };

        match found {
            Ok(found) => objects.extend(found),
            Err(Failure::Suspended) => return Err(Failure::Suspended),
            Err(_) => {}
        }
    }

    Ok(describe(object, &Related { now: session.now(), objects: &objects, with_events }))
}
