//! Guesses about a field that the schema does not have there: another name, or another place.

use podlab_engine::Sort;
use podlab_model::suggest::{closest, edit_distance};
use serde_json::{Value, json};

use super::Finding;
use super::draft::{Draft, indented};
use super::judge::{Judge, Problem, Site, line_of};
use super::search::Guess;
use super::shape::{Misfit, Shape, children, descendants};
use crate::diagnosis::field::{escape, unescape};
use crate::diagnosis::lookup::is_misspelt;

pub(super) fn misspelt(draft: &Draft<'_>, site: &Site) -> Vec<Guess> {
    match site.problem {
        // A field that is right elsewhere has more likely slipped than been misspelt.
        Problem::Misfit(Misfit::UnknownField) if homes(site).is_empty() => {
            renamings(draft, site, &|name, field| closest(name, [field]).is_some())
        }
        Problem::Kind => {
            let names = children(&site.document.value).into_iter();
            let guesses = names.filter_map(|(name, _)| {
                let meant = closest(&name, ["apiVersion", "kind"]).filter(|it| *it != name)?;
                renamed(draft, site, &format!("/{}", escape(&name)), meant)
            });
            guesses.collect()
        }
        _ => Vec::new(),
    }
}

/// The bolder guesses, for when neither the spelling nor the indentation is to blame.
pub(super) fn misplaced(draft: &Draft<'_>, site: &Site) -> Vec<Guess> {
    let index = line_of(&site.document, &site.pointer);
    if index >= draft.lines.len() || !matches!(site.problem, Problem::Misfit(_)) {
        return Vec::new();
    }

    let mut guesses = Vec::new();
    if matches!(site.problem, Problem::Misfit(Misfit::UnknownField)) {
        guesses.extend(homes(site).iter().filter_map(|home| moved(draft, site, index, home)));
        guesses.extend(wrapped(draft, site, index).into_iter().flatten());
        guesses.extend(renamings(draft, site, &|name, field| {
            is_misspelt(&name.to_lowercase(), &field.to_lowercase())
        }));
    }
    guesses.extend(unwrapped(draft, index));
    guesses.extend(as_name_and_value(draft, site, index));
    guesses
}

fn renamings(draft: &Draft<'_>, site: &Site, is_like: &dyn Fn(&str, &str) -> bool) -> Vec<Guess> {
    let name = site.name();
    let fields = site.root().at(site.parent()).into_iter().flat_map(Shape::fields);
    let mut alike = Vec::from_iter(fields.filter(|field| is_like(&name, field)));
    alike.stable_sort_by_key(|field| edit_distance(&name, field));
    alike.into_iter().filter_map(|meant| renamed(draft, site, &site.pointer, meant)).collect()
}

fn renamed(draft: &Draft<'_>, site: &Site, pointer: &str, meant: &str) -> Option<Guess> {
    let key = site.document.spans.find(pointer)?.key?;
    let name = unescape(pointer.rsplit('/').next()?);
    let hunk = draft.replace(key, &draft.written(key)?.replace(&name, meant))?;
    Some(Guess::new(Finding::MisspeltField { name, meant: meant.to_owned() }, hunk))
}

/// The objects of the document that could have the field and do not, the nearest first.
fn homes(site: &Site) -> Vec<String> {
    let name = site.name();
    let mut all = descendants(&site.document.value, "");
    all.retain(|(pointer, value)| {
        value.get(&name).is_none() && site.root().at(pointer).is_some_and(|it| it.has_field(&name))
    });

    let line = line_of(&site.document, &site.pointer);
    all.stable_sort_by_key(|(pointer, _)| line_of(&site.document, pointer).abs_diff(line));
    all.into_iter().map(|(pointer, _)| pointer).collect()
}

/// Makes the field the last one of another object.
fn moved(draft: &Draft<'_>, site: &Site, index: usize, home: &str) -> Option<Guess> {
    let siblings = children(site.document.value.pointer(home)?).into_iter();
    let lines =
        siblings.map(|(name, _)| line_of(&site.document, &format!("{home}/{}", escape(&name))));
    let last = lines.max().filter(|it| *it < draft.lines.len() && !draft.lines[index].is_item())?;

    let (own, end) = (draft.entry(index), draft.entry(last).end);
    let new = draft.shifted(own.clone(), draft.lines[index].column, draft.lines[last].column);
    let hunks = match (own.start..=own.end).contains(&end) {
        true => vec![draft.hunk(own, new)],
        false => vec![draft.hunk(own, Vec::new()), draft.hunk(end..end, new)],
    };
    let finding = Finding::Misplaced { name: site.name(), parent: site.path(home) };
    Some(Guess { line: index, finding, hunks })
}

/// Adds the key that is missing above the field, and above the unknown ones that follow it.
fn wrapped(draft: &Draft<'_>, site: &Site, index: usize) -> Option<Vec<Guess>> {
    let (line, name) = (draft.lines[index], site.name());
    let shape = site.root().at(site.parent())?;
    let siblings = site.document.value.pointer(site.parent())?.as_object()?;
    // A map takes any key, so it is no evidence unless all keys need it.
    let are_all_unknown = siblings.keys().all(|it| !shape.has_field(it));
    let takes_it = |it: Shape<'_>| it.has_field(&name) || it.is_map() && are_all_unknown;

    let own = draft.run(index, &|it| {
        it.indent > line.column
            || it.indent == line.column && (it.is_item() || !shape.has_field(&it.name()))
    });
    let free = shape.fields().filter(|it| !siblings.contains_key(*it) && *it != "status");
    let guesses = free.filter(|it| shape.child(it).is_some_and(takes_it)).map(|key| {
        let mut new = draft.shifted(own.clone(), 0, draft.step);
        new[0] = indented(line.column + draft.step, line.body);
        new.insert(0, line.with_code(&format!("{key}:")));

        let parent = site.path(&format!("{}/{key}", site.parent()));
        Guess::new(Finding::Misplaced { name: name.clone(), parent }, draft.hunk(own.clone(), new))
    });
    Some(guesses.collect())
}

/// Adds a line that was left out. The text may be no YAML without it, so the way through the schema
/// is read from the indentation.
pub(super) fn keys_above(judge: &Judge<'_>, draft: &Draft<'_>, suspects: &[usize]) -> Vec<Guess> {
    let named =
        draft.lines.iter().find_map(|line| line.entry().filter(|_| line.text.starts_with("kind:")));
    let kind = named.and_then(|(_, name)| judge.kinds.iter().find(|kind| kind.name() == name));
    let Some(schema) = kind.map(|kind| judge.schema(*kind)) else { return Vec::new() };

    let mut guesses = Vec::new();
    for &index in suspects {
        let line = draft.lines[index];
        let columns = [line.is_item().then_some(line.indent), line.indent.checked_sub(draft.step)];
        for column in columns.into_iter().flatten() {
            let parents = std::iter::successors(draft.parent(index, column), |it| {
                draft.parent(*it, draft.lines[*it].column)
            });
            let names = Vec::from_iter(parents.map(|it| draft.lines[it].name()));
            let Some(shape) =
                names.iter().try_rfold(Shape::new(&schema), |it, name| it.within(name))
            else {
                continue;
            };

            let takes_it = |key: &&str| {
                *key != "status" && shape.within(key).is_some_and(|it| it.has_field(&line.name()))
            };
            guesses.extend(shape.fields().filter(takes_it).map(|key| {
                let hunk = draft.hunk(index..index, vec![indented(column, &format!("{key}:"))]);
                Guess::new(Finding::KeyAbove { name: key.to_owned() }, hunk)
            }));
        }
    }
    guesses
}

/// Leaves out a key, and keeps what is under it.
fn unwrapped(draft: &Draft<'_>, index: usize) -> Option<Guess> {
    let (line, own) = (draft.lines[index], draft.entry(index));
    let first =
        draft.lines[own.clone()].get(1).filter(|_| line.opens_block() && !line.is_item())?;
    let new = draft.shifted(index + 1..own.end, first.indent, line.indent);
    Some(Guess::new(Finding::ExtraLevel { name: line.name() }, draft.hunk(own, new)))
}

/// For `KEY: text` and `- KEY=text` in a list whose items have a name and a value.
fn as_name_and_value(draft: &Draft<'_>, site: &Site, index: usize) -> Option<Guess> {
    let mut outwards =
        std::iter::successors(Some(&*site.pointer), |it| Some(it.rsplit_once('/')?.0));
    let list = outwards.find(|pointer| {
        let item = site.root().at(&format!("{pointer}/0"));
        item.is_some_and(|it| it.has_field("name") && it.has_field("value"))
    })?;
    let key = line_of(&site.document, list);
    let own = key + 1..draft.entry(key.min(index)).end;

    let mut new = Vec::new();
    for line in draft.lines.get(own.clone())?.iter().filter(|line| !line.is_blank()) {
        let (name, value) = line.entry().or_else(|| line.code().split_once('='))?;
        if name == "name" || value.is_empty() {
            return None;
        }
        let value: Value = json!(value.trim_matches(['"', '\'']));
        new.push(indented(line.indent, &format!("- name: {name}")));
        new.push(indented(line.indent + 2, &format!("value: {value}")));
    }
    Some(Guess::new(Finding::NameAndValue {}, draft.hunk(own, new)))
}
