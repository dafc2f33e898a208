//! Amounts whose unit was forgotten or mistaken: `cpu: 500` for `500m`, `memory: 128m` for `128Mi`.

use podlab_engine::Sort;
use podlab_explain::diagnosis::{self, HomeFile, Hunk, Slip, Written};
use podlab_model::quantity::Quantity;
use podlab_model::yaml::span::Span;
use podlab_model::yaml::{Document, Reader};
use podlab_model::{Kind, Object, ObjectKey};
use podlab_session::Cluster;
use serde_json::Value;

use super::Remark;
use super::call::Call;
use super::ended::Ended;
use super::finding::Finding;
use super::names::WORKLOADS;
use super::refused::Guess;

/// Fewer whole CPUs may be meant, as by somebody who wants to see a Pod stay Pending.
const CPUS_MIN: i64 = 50;
/// Nobody means fewer bytes than this.
const BYTES_MIN: i64 = 100_000;
/// A number up to this was meant as gibibytes, and a greater one as mebibytes.
const GIBIBYTES_MAX: i64 = 16;

struct Mistake {
    finding: Finding,
    meant: String,
}

/// A mistake in a manifest or an object.
struct Found {
    /// The pointer of the container or the claim's spec.
    owner: String,
    /// `requests` or `limits`.
    section: &'static str,
    resource: String,
    mistake: Mistake,
}

impl Found {
    fn pointer(&self) -> String {
        format!("{}/resources/{}/{}", self.owner, self.section, self.resource)
    }
}

fn mistake(cluster: &Cluster, resource: &str, value: &str) -> Option<Mistake> {
    let amount = Quantity::parse(value).ok()?;
    let (whole, milli) = (amount.value(), amount.milli_value());
    let (resource, value) = (resource.to_owned(), value.to_owned());

    let meant;
    let finding = match resource.as_str() {
        "cpu" if whole >= CPUS_MIN && !has_node_with(cluster, amount) => {
            let number = value.strip_suffix("Mi").or(value.strip_suffix('M'));
            meant = number.map_or(format!("{whole}m"), |it| format!("{it}m"));
            Finding::Cpus { value, cpus: whole, meant: meant.clone() }
        }
        "memory" | "storage" if (1..BYTES_MIN).contains(&whole) && !value.ends_with('i') => {
            if value.ends_with('m') {
                meant = format!("{milli}Mi");
                Finding::Millibytes { resource, value, meant: meant.clone() }
            } else {
                let number = if value.contains('.') { value.clone() } else { whole.to_string() };
                meant = number + if whole <= GIBIBYTES_MAX { "Gi" } else { "Mi" };
                Finding::Bytes { resource, value, meant: meant.clone() }
            }
        }
        _ => return None,
    };
    Some(Mistake { finding, meant })
}

fn has_node_with(cluster: &Cluster, cpus: Quantity) -> bool {
    cluster.objects(Kind::Node).iter().any(|node| {
        let node = node.to_value();
        let own = node["status"]["capacity"]["cpu"].as_str().map(Quantity::parse);
        matches!(own, Some(Ok(own)) if own >= cpus)
    })
}

/// `128MB` or `1gb`, which the API refuses.
fn unknown_unit(value: &str) -> Option<Mistake> {
    let (number, unit) = value.split_at(value.find(char::is_alphabetic)?);
    let meant = format!("{number}{}i", unit.get(..1)?.to_uppercase());
    let finding = Finding::Unit { value: value.to_owned(), meant: meant.clone() };
    Quantity::parse(value).is_err().then_some(Mistake { finding, meant })
}

fn in_value(cluster: &Cluster, value: &Value, pointer: &str, found: &mut Vec<Found>) {
    for section in ["requests", "limits"] {
        for (resource, amount) in value["resources"][section].as_object().into_iter().flatten() {
            let text = amount.as_str().map_or_else(|| amount.to_string(), str::to_owned);
            found.extend(mistake(cluster, resource, &text).map(|mistake| Found {
                owner: pointer.to_owned(),
                section,
                resource: resource.clone(),
                mistake,
            }));
        }
    }

    for (key, child) in value.as_object().into_iter().flatten().filter(|(key, _)| *key != "status")
    {
        in_value(cluster, child, &format!("{pointer}/{key}"), found);
    }
    for (index, child) in value.as_array().into_iter().flatten().enumerate() {
        in_value(cluster, child, &format!("{pointer}/{index}"), found);
    }
}

/// In `--limits=cpu=500,memory=128`.
pub(super) fn in_flags(ended: &Ended<'_>, call: &Call) -> Option<Guess> {
    let mut values = ["--requests", "--limits"].into_iter().filter_map(|it| call.value(&[it]));
    values.find_map(|value| {
        value.text.split(',').find_map(|pair| {
            let (resource, amount) = pair.split_once('=')?;
            let Mistake { finding, meant } = mistake(ended.cluster, resource, amount)
                .or_else(|| unknown_unit(amount).filter(|_| resource == "memory"))?;
            let corrected = value.text.replacen(pair, &format!("{resource}={meant}"), 1);
            Some(Guess { finding, line: call.with_value(value, &corrected) })
        })
    })
}

pub(super) fn in_files(ended: &Ended<'_>, files: &[HomeFile]) -> Vec<Slip> {
    let mut slips = Vec::new();
    for file in files {
        let text = file.text.trim_start_matches('\u{feff}');
        // A text that is no YAML has its own note.
        let documents = Reader::default().read_manifests(&file.path, text).into_iter().flatten();
        slips.extend(documents.flat_map(|document| in_document(ended, file, text, &document)));
    }
    slips
}

fn in_document(ended: &Ended<'_>, file: &HomeFile, text: &str, document: &Document) -> Vec<Slip> {
    let mut found = Vec::new();
    in_value(ended.cluster, &document.value, "", &mut found);

    let mut found =
        Vec::from_iter(found.into_iter().filter_map(|found| {
            Some((document.spans.find(&found.pointer())?.value, found.mistake))
        }));
    found.stable_sort_by_key(|(span, _)| span.start.offset);

    let mut slips = Vec::new();
    for in_line in found.chunk_by(|(one, _), (next, _)| one.start.line == next.start.line) {
        let Some(hunk) = corrected_line(text, in_line) else { continue };
        if ended.given(file).flat_map(str::lines).all(|line| hunk.old != [line]) {
            slips.extend(
                in_line.iter().map(|(_, it)| it.finding.clone().in_file(file, hunk.clone())),
            );
        }
    }
    if let Some(last) = slips.last_mut() {
        last.obstacle = unchangeable(ended, &document.value).map(|object| {
            Finding::ThenReplace { command: command_for("delete", &object), object }.into()
        });
    }
    slips
}

/// The mistakes are those of one line, from left to right.
fn corrected_line(text: &str, mistakes: &[(Span, Mistake)]) -> Option<Hunk> {
    let (first, _) = mistakes.first()?;
    let start = first.start.line - 1;
    let old = text.lines().nth(start)?.to_owned();
    let offset = text.get(..first.start.offset)?.rfind('\n').map_or(0, |at| at + 1);

    let mut new = old.clone();
    for (span, mistake) in mistakes.iter().rev() {
        let (before, after) =
            (new.get(..span.start.offset - offset)?, new.get(span.end.offset - offset..)?);
        new = format!("{before}{}{after}", mistake.meant);
    }
    Some(Hunk { start, old: vec![old], new: vec![new] })
}

/// The object that the command has made of a manifest, if `apply` cannot change its amounts.
fn unchangeable(ended: &Ended<'_>, manifest: &Value) -> Option<ObjectKey> {
    let fixed = [Kind::Pod, Kind::Job, Kind::PersistentVolumeClaim];
    let kind = fixed.into_iter().find(|kind| manifest["kind"] == kind.name())?;
    let mut written = diagnosis::written(ended.cluster, kind, &ended.during).into_iter();
    let is_made =
        |it: &Written| it.before.is_none() && manifest["metadata"]["name"] == it.after.name();
    written.find(is_made).map(|it| it.after.key())
}

fn command_for(verb: &str, object: &ObjectKey) -> String {
    match &*object.namespace {
        "default" => format!("kubectl {verb} {object}"),
        namespace => format!("kubectl {verb} {object} -n {namespace}"),
    }
}

/// What `set resources`, `edit` or `patch` has put into workloads.
pub(super) fn in_objects(ended: &Ended<'_>) -> Vec<Remark> {
    let written =
        WORKLOADS.iter().flat_map(|it| diagnosis::written(ended.cluster, *it, &ended.during));
    written.take(super::REMARKS_MAX).flat_map(|it| in_object(ended, &it)).collect()
}

fn in_object(ended: &Ended<'_>, written: &Written) -> Vec<Remark> {
    let (before, after) = (written.before.as_ref().map(Object::to_value), written.after.to_value());
    let mut found = Vec::new();
    in_value(ended.cluster, &after, "", &mut found);
    found.retain(|it| {
        before.as_ref().and_then(|before| before.pointer(&it.pointer()))
            != after.pointer(&it.pointer())
    });

    let mut remarks = Vec::new();
    for own in found.chunk_by(|one, next| one.owner == next.owner) {
        let container = after.pointer(&format!("{}/name", own[0].owner)).and_then(Value::as_str);
        let mut command = command_for("set resources", &written.after.key());
        command.extend(container.map(|name| format!(" -c {name}")));
        for section in own.chunk_by(|one, next| one.section == next.section) {
            let pairs = section.iter().map(|it| format!("{}={}", it.resource, it.mistake.meant));
            command += &format!(" --{}={}", section[0].section, Vec::from_iter(pairs).join(","));
        }

        remarks.extend(own.iter().map(|it| Remark::new(it.mistake.finding.clone().without_file())));
        if container.is_some() && ended.works(&command) {
            let last = remarks.pop();
            remarks.extend(last.map(|it| it.with_commands(&command)));
        }
    }
    remarks
}
