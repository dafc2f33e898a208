//! Says what is wrong with a value, and guesses which one was meant.

use podlab_apiserver::FieldCause;
use podlab_engine::Sort;
use podlab_kubectl::words;
use podlab_model::Kind;
use podlab_model::suggest::{closest, edit_distance};
use serde_json::{Value, json};

use super::Finding;
use super::draft::Draft;
use super::judge::{Judge, Problem, Site, line_of};
use super::search::Guess;
use super::shape::{Misfit, Type, descendants};
use crate::diagnosis::lookup::is_misspelt;

/// Of the server's words, so many characters are quoted.
const PROBLEM_MAX: usize = 200;

/// `None` if the server has named no field.
pub(super) fn describe(site: &Site) -> Option<Finding> {
    let (name, found) = (site.name(), Type::of(site.value()));
    Some(match &site.problem {
        Problem::Kind => match site.value().as_str() {
            None => Finding::Missing { name },
            Some(_) if site.document.value["apiVersion"].is_null() => {
                Finding::Missing { name: "apiVersion".to_owned() }
            }
            Some(kind) => unserved(kind, site),
        },
        Problem::Misfit(Misfit::UnknownField) => {
            Finding::UnknownField { name, path: site.path(site.parent()) }
        }
        Problem::Misfit(Misfit::Wants(Type::Text))
            if matches!(found, Type::Number | Type::Truth) =>
        {
            Finding::Unquoted { name, found: found.as_str() }
        }
        Problem::Misfit(Misfit::Wants(wanted)) => {
            Finding::Type { name, wanted: wanted.as_str(), found: found.as_str() }
        }
        Problem::Misfit(Misfit::Quantity) => {
            Finding::Quantity { value: site.value().as_str()?.to_owned() }
        }
        Problem::Misfit(Misfit::Base64) => Finding::Base64 { name },
        Problem::Invalid(cause) if cause.field.is_empty() => return None,
        Problem::Invalid(cause) if !choices(cause).is_empty() => {
            Finding::Choice { name, choices: choices(cause) }
        }
        Problem::Invalid(cause) if cause.message == "Required value" => Finding::Missing { name },
        Problem::Invalid(cause) => {
            // The examples and the regular expression stand in kubectl's message already.
            let rule = cause.message.split(" (e.g.").next()?;
            Finding::Invalid { name, problem: rule.chars().take(PROBLEM_MAX).collect() }
        }
    })
}

/// Whether the field stands where it belongs, and only its value is wrong.
pub(super) fn is_about_value(site: &Site) -> bool {
    let is_scalar = matches!(site.value(), Value::String(_) | Value::Number(_) | Value::Bool(_));
    is_scalar
        && match &site.problem {
            Problem::Misfit(Misfit::Wants(Type::Number | Type::Truth) | Misfit::Quantity) => true,
            Problem::Invalid(cause) => cause.reason != "FieldValueNotFound",
            Problem::Kind | Problem::Misfit(_) => false,
        }
}

pub(super) fn guesses(judge: &Judge<'_>, draft: &Draft<'_>, site: &Site) -> Vec<Guess> {
    let spans = &site.document.spans;
    let written = spans.find(&site.pointer).and_then(|it| draft.written(it.value));
    let as_described = |new: String| set(draft, site, &site.pointer, &new, describe(site)?);

    match &site.problem {
        Problem::Kind => kinds(judge, draft, site),
        Problem::Misfit(Misfit::UnknownField) => Vec::new(),
        Problem::Misfit(Misfit::Wants(wanted)) => Vec::from_iter(
            written.and_then(|it| converted(site, it, *wanted)).and_then(as_described),
        ),
        Problem::Misfit(Misfit::Quantity) => {
            Vec::from_iter(site.value().as_str().and_then(quantity).and_then(as_described))
        }
        Problem::Misfit(Misfit::Base64) => {
            let hunk =
                spans.find(site.parent()).and_then(|it| draft.replace(it.key?, "stringData"));
            // The other values would be encoded twice.
            let siblings = site.document.value.pointer(site.parent()).and_then(Value::as_object);
            let hunk = hunk.filter(|_| siblings.is_some_and(|all| all.len() == 1));
            let line = line_of(&site.document, &site.pointer);
            Vec::from_iter(
                describe(site).zip(hunk).map(|(it, hunk)| Guess { line, ..Guess::new(it, hunk) }),
            )
        }
        Problem::Invalid(cause)
            if cause.reason == "FieldValueNotFound" || site.value().is_object() =>
        {
            twins(draft, site)
        }
        Problem::Invalid(cause) => Vec::from_iter(respelt(draft, site, cause)),
    }
}

/// A manifest for a removed version may need many changes, of which the version is the first.
fn unserved(name: &str, site: &Site) -> Finding {
    let written = site.document.value["apiVersion"].as_str();
    let group = written.and_then(|it| it.split_once('/')).map_or("", |(group, _)| group);
    // An operator may define a kind of the same name in a group of its own.
    let is_meant =
        |kind: &Kind| kind.name() == name && (!group.contains('.') || kind.info().group == group);

    match Kind::all().find(is_meant).filter(|it| written != Some(&*it.api_version())) {
        Some(kind) => Finding::Version { kind: kind.name(), served: kind.api_version() },
        None => Finding::Kind { kind: name.to_owned() },
    }
}

fn set(
    draft: &Draft<'_>,
    site: &Site,
    pointer: &str,
    new: &str,
    finding: Finding,
) -> Option<Guess> {
    Some(Guess::new(finding, draft.replace(site.document.spans.find(pointer)?.value, new)?))
}

fn kinds(judge: &Judge<'_>, draft: &Draft<'_>, site: &Site) -> Vec<Guess> {
    let Some(written) = site.value().as_str() else { return Vec::new() };
    let near = closest(written, judge.kinds.iter().map(|kind| kind.name()));
    let alike = judge.kinds.iter().filter(|kind| {
        Some(kind.name()) == near || kind.info().matches_resource_arg(&written.to_lowercase())
    });

    let guesses = alike.filter_map(|kind| {
        let served = kind.api_version();
        let version = Finding::Version { kind: kind.name(), served: served.clone() };
        let of_version =
            set(draft, site, "/apiVersion", &served, version.clone()).or_else(|| {
                let line = line_of(&site.document, "/kind").min(draft.lines.len());
                Some(Guess::new(
                    version,
                    draft.hunk(line..line, vec![format!("apiVersion: {served}")]),
                ))
            })?;
        if kind.name() == written {
            return Some(of_version);
        }

        let finding =
            Finding::Misspelt { value: written.to_owned(), meant: kind.name().to_owned() };
        let mut guess = set(draft, site, "/kind", kind.name(), finding)?;
        if site.document.value["apiVersion"] != served {
            guess.hunks.splice(0..0, of_version.hunks);
        }
        Some(guess)
    });
    guesses.collect()
}

/// The same value in another type.
fn converted(site: &Site, written: &str, wanted: Type) -> Option<String> {
    let bare = written.trim_matches(['"', '\'']);
    let shape = site.root().at(&site.pointer)?;
    match (site.value(), wanted) {
        (Value::Number(_) | Value::Bool(_), Type::Text) => Some(json!(bare).to_string()),
        (Value::String(_), Type::Number) => Some(bare.trim_end_matches(['s', '%']).to_owned()),
        (Value::String(_), Type::Truth) => {
            Some(closest(bare, ["true", "false"]).unwrap_or(bare).to_owned())
        }
        // A command in one item would be accepted, and would not start.
        (Value::String(text), Type::List)
            if site.document.spans.find(&site.pointer)?.key?.start.line
                == site.document.spans.find(&site.pointer)?.value.start.line =>
        {
            let words = words::split(text).ok()?;
            let items = words.iter().map(|it| json!(it.trim_end_matches(',')).to_string());
            Some(format!("[{}]", Vec::from_iter(items).join(", ")))
        }
        (Value::Array(items), _) if items.len() == 1 => {
            Some(written.strip_circumfix('[', ']')?.to_owned())
        }
        (Value::String(_) | Value::Number(_), Type::Fields) if !bare.contains([':', '=', ' ']) => {
            let field = shape.required().pop().unwrap_or("name");
            let is_item = site.name().ends_with(']');
            let entry = format!("{field}: {written}");
            shape.has_field(field).then(|| if is_item { entry } else { format!("{{{entry}}}") })
        }
        _ => None,
    }
}

/// The number with the unit that begins like the written one.
fn quantity(written: &str) -> Option<String> {
    let (number, unit) =
        written.split_at(written.find(char::is_alphabetic).unwrap_or(written.len()));
    let unit = unit.to_uppercase();
    let unit = match unit.chars().next() {
        _ if unit.starts_with("MIL") || unit.starts_with("MC") => "m".to_owned(),
        Some('M') if unit.len() == 1 => written[number.len()..].to_owned(),
        Some(first @ ('K' | 'M' | 'G' | 'T' | 'P')) => format!("{first}i"),
        _ => String::new(),
    };
    (!number.is_empty()).then(|| number.trim().replace(',', ".") + &unit)
}

/// The values that the server lists as supported.
fn choices(cause: &FieldCause) -> Vec<String> {
    let listed = cause.message.split_once(" values: ").map_or("", |(_, listed)| listed);
    listed.split('"').skip(1).step_by(2).filter(|it| !it.is_empty()).map(str::to_owned).collect()
}

/// One of the supported values, or else the value as a name of Kubernetes.
fn respelt(draft: &Draft<'_>, site: &Site, cause: &FieldCause) -> Option<Guess> {
    let value = site.value().as_str()?.to_owned();
    let lower = value.to_lowercase();
    let choices = choices(cause);
    if choices.is_empty() {
        let words = lower.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty());
        let name = Some(Vec::from_iter(words).join("-")).filter(|it| !it.is_empty())?;
        return set(draft, site, &site.pointer, &name, Finding::Name { value });
    }

    let is_short_for = |it: &&str| {
        it.replace(char::is_lowercase, "") == value || is_misspelt(&lower, &it.to_lowercase())
    };
    let all = || choices.iter().map(String::as_str);
    let meant = closest(&value, all()).or_else(|| all().find(is_short_for))?;
    set(draft, site, &site.pointer, meant, Finding::Misspelt { value, meant: meant.to_owned() })
}

/// For values that have to agree, as a selector with labels: what the same key has elsewhere.
fn twins(draft: &Draft<'_>, site: &Site) -> Vec<Guess> {
    /// Every pair is a guess, so only the first values inside the flawed one are tried.
    const OWN_MAX: usize = 8;

    let all = descendants(&site.document.value, "");
    let texts = || all.iter().filter_map(|(pointer, value)| Some((pointer, value.as_str()?)));

    let mut ranked = Vec::new();
    for (pointer, own) in texts().filter(|(it, _)| it.starts_with(&site.pointer)).take(OWN_MAX) {
        let key = pointer.rsplit('/').next();
        // Backwards, since the labels of the object itself come first and need not agree.
        for (place, text) in
            texts().rev().filter(|(it, text)| it.rsplit('/').next() == key && *text != own)
        {
            let other = line_of(&site.document, place);
            let written = draft.written(site.document.spans.nearest(place).value).unwrap_or(text);
            let guess =
                set(draft, site, pointer, written, Finding::Twin { name: own.to_owned(), other });
            ranked.extend(guess.map(|guess| (edit_distance(own, text), guess)));
        }
    }
    ranked.stable_sort_by_key(|(distance, _)| *distance);
    ranked.into_iter().map(|(_, guess)| guess).collect()
}
