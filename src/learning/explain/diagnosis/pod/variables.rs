//! A variable that a program reads and that has no value, and why it has none.

use podlab_kubectl::words::quoted;
use podlab_machine::kernel::Container as Instance;
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, ObjectKey};
use serde_json::json;

use super::own_image;
use super::references::{self, PLACEHOLDER, Variable};
use super::settings::{self, Reading};
use super::site::Member;
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{kubectl, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::{Loss, Remedy};
use crate::diagnosis::verdict::Verdict;

findings! {
    enum VariableFinding {
        "needs-variable" => Needs { container: String, variable: String },
        "reads-unset-variable" => Reads { container: String, variable: String },
        "near-variable" => Near { variable: String },
        "variable-source-optional" => Optional { object: ObjectKey },
        "variable-not-imported" => NotImported { object: ObjectKey, variable: String },
        "variable-added-later" => AddedLater { object: ObjectKey, variable: String },
        "restart-for-variable" => Restart {},
        "set-variable" => Set { variable: String },
        "rename-variable" => Rename { variable: String },
        "import-variables" => Import { object: ObjectKey },
        "correct-variable" => Correct { variable: String },
    }
}

/// How it is known that the variable matters.
#[derive(Clone, Copy)]
pub(super) enum Proof {
    /// The container works in a rehearsal once it is set, or has said that it needs it.
    Needed,
    /// It only reads it.
    Read,
}

fn is_unset(instance: &Instance, name: &str) -> bool {
    instance.env.get(name).is_none_or(String::is_empty)
}

/// A variable that is read and not set, beside one of nearly its name that is set and not read.
pub(super) fn misspelt(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    let readings = settings::readings(member, instance);
    let mut unset = readings.iter().filter(|it| is_unset(instance, &it.name));
    let wanted = unset.find(|it| near_variable(member, &it.name, &readings).is_some())?;
    Some(unset_variable(member, instance, &wanted.name, Proof::Read))
}

/// A variable that is read and not set, and that these lines of its log name.
pub(super) fn named_in(member: Member<'_>, instance: &Instance, lines: &[&str]) -> Option<Verdict> {
    let is_named =
        |name: &str| lines.iter().any(|line| settings::position_of(line, name).is_some());
    let mut readings = settings::readings(member, instance).into_iter();
    let wanted = readings.find(|it| is_unset(instance, &it.name) && is_named(&it.name))?;
    Some(unset_variable(member, instance, &wanted.name, Proof::Needed))
}

/// A variable that a script uses without a default, and that is not set.
pub(super) fn required(member: Member<'_>, instance: &Instance) -> Option<Verdict> {
    /// The shell sets these itself.
    const OF_SHELL: [&str; 6] = ["RANDOM", "PWD", "SECONDS", "IFS", "PPID", "UID"];

    let readings = settings::readings(member, instance).into_iter();
    let mut own = readings.filter(|it| it.is_required && !OF_SHELL.contains(&it.name.as_str()));
    let wanted = own.find(|it| is_unset(instance, &it.name))?;
    Some(unset_variable(member, instance, &wanted.name, Proof::Read))
}

/// A variable that is read and not set, whose name has one of these words in it.
pub(super) fn unset_like(
    member: Member<'_>,
    instance: &Instance,
    words: &[&str],
) -> Option<String> {
    let names = settings::readings(member, instance).into_iter().map(|it| it.name);
    let mut unset = names.filter(|name| is_unset(instance, name) && !name.ends_with("_FILE"));
    unset.find(|name| words.iter().any(|word| name.contains(word)))
}

fn near_variable(member: Member<'_>, wanted: &str, readings: &[Reading]) -> Option<Variable> {
    let mut unread = references::variables(member);
    unread.retain(|it| it.name != wanted && readings.iter().all(|read| read.name != it.name));
    let near = closest(wanted, unread.iter().map(|it| it.name.as_str()))?.to_owned();

    // `DB_HOST` and `DB_PORT` are two variables, however alike they are spelt.
    let is_other_word =
        ["HOST", "PORT"].iter().any(|it| near.ends_with(it) && !wanted.ends_with(it));
    unread.into_iter().find(|it| it.name == near && !is_other_word)
}

/// Says why a variable has no value.
pub(super) fn unset_variable(
    member: Member<'_>,
    instance: &Instance,
    name: &str,
    proof: Proof,
) -> Verdict {
    let cluster = member.cluster();
    let (container, variable) = (member.name(), name.to_owned());
    let verdict = Verdict::unwell(match proof {
        Proof::Needed => VariableFinding::Needs { container, variable: variable.clone() },
        Proof::Read => VariableFinding::Reads { container, variable: variable.clone() },
    });

    let own = member.spec.env.as_deref().unwrap_or_default();
    if let Some(index) = own.iter().position(|it| it.name == name) {
        let entry = member.field(&format!("/env/{index}"));
        let mut sources = references::of_environment(member).into_iter();
        let source = sources.find(|it| it.is_at(&entry)).map(|it| it.object);
        return verdict
            .note_if(source.map(|object| VariableFinding::Optional { object }))
            .at_field(entry)
            .remedy(Remedy::advice(VariableFinding::Correct { variable }));
    }

    if let Some(near) = near_variable(member, name, &settings::readings(member, instance)) {
        let advice = VariableFinding::Rename { variable };
        let verdict = verdict.note(VariableFinding::Near { variable: near.name.clone() });
        return match own.iter().position(|it| it.name == near.name) {
            Some(index) => {
                let field = member.field(&format!("/env/{index}/name"));
                verdict.remedy(Remedy::set(advice, cluster, &field, json!(name))).at_field(field)
            }
            None => verdict.at_field(near.field).remedy(Remedy::advice(advice)),
        };
    }

    let workload = workload_of(cluster, &member.site.key());
    if let Some(object) = holder_of(member, name) {
        // With a prefix, the key becomes another variable.
        let has_prefix = member.spec.env_from.iter().flatten().any(|it| it.prefix.is_some());
        if references::imports(member).contains(&object)
            && !has_prefix
            && !instance.env.contains_key(name)
        {
            let remedy = Remedy::commands(VariableFinding::Restart {}, references::restart(member));
            let field = Field::new(&object, "/data").child(name);
            let finding = VariableFinding::AddedLater { object, variable };
            return verdict.note(finding).at_field(field).remedy(remedy);
        }

        let from = format!("-c {} --from={}", member.spec.name, quoted(&object.to_string()));
        let advice = VariableFinding::Import { object: object.clone() };
        let remedy = match workload.kind {
            Kind::Pod | Kind::Job => Remedy::advice(advice),
            _ => Remedy::commands(advice, format!("{} {from}", kubectl("set env", &workload))),
        };
        return verdict
            .note(VariableFinding::NotImported { object, variable })
            .at_field(member.field("/envFrom"))
            .or_at(cluster, &member.field("/env"))
            .remedy(remedy);
    }

    let entry = json!({"name": name, "value": PLACEHOLDER});
    let set =
        Remedy::set(VariableFinding::Set { variable }, cluster, &member.field("/env/-"), entry);
    let mut verdict =
        verdict.at_field(member.field("/env")).remedy(set.losing(Loss::Placeholder {}));
    for import in references::imports(member) {
        verdict = verdict.or_at(cluster, &Field::new(&import, "/data").child(name));
    }
    verdict.note_if(own_image::in_dockerfile(member, &["ENV"], name))
}

/// A ConfigMap or a Secret of the namespace that has a key of just this name.
fn holder_of(member: Member<'_>, name: &str) -> Option<ObjectKey> {
    let all = [Kind::ConfigMap, Kind::Secret].map(|kind| member.cluster().objects(kind));
    let mut own =
        all.iter().flatten().filter(|it| it.namespace() == member.site.pod.metadata.namespace());
    own.find(|it| references::keys_of(it).iter().any(|key| key == name)).map(|it| it.key())
}
