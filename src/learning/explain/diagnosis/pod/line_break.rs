//! A Secret whose value ends in a line break, as `echo password | base64` makes it. No tool shows
//! that, and the program only says that the password is wrong.

use podlab_kubectl::words::quoted;
use podlab_model::ObjectKey;
use podlab_model::core::Secret;

use super::references::{self, Reference};
use super::site::Member;
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{kubectl, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum LineBreakFinding {
        "secret-ends-in-line-break" => EndsInLineBreak { secret: ObjectKey, key: String },
        "remove-line-break" => Remove {},
    }
}

/// Adds such a value to the verdict on a crash that nothing else explains; `None` if the container
/// reads none.
pub(super) fn blame(member: Member<'_>, verdict: &Verdict) -> Option<Verdict> {
    let mut secrets = used_by(member).into_iter().map(|reference| reference.object);
    let (secret, key) = secrets.find_map(|object| {
        let key = key_with_line_break(member, &object)?;
        Some((object, key))
    })?;

    let field = Field::new(&secret, "/data").child(&key);
    let filter = format!(r#"{} |= (@base64d | rtrimstr("\n") | @base64)"#, field.path());
    let get = kubectl("get", &secret);
    let commands = format!(
        "{get} -o json | jq {} | kubectl replace -f -\n{}",
        quoted(&filter),
        references::restart(member)
    );

    let finding = LineBreakFinding::EndsInLineBreak { secret: secret.clone(), key };
    let remedy = Remedy::commands(LineBreakFinding::Remove {}, commands);
    Some(verdict.clone().then(secret, finding).at_field(field).remedy(remedy))
}

/// What the container has in its environment, and what it mounts.
fn used_by(member: Member<'_>) -> Vec<Reference> {
    let mounts = member.spec.volume_mounts.as_deref().unwrap_or_default();
    let volumes = member.site.pod.spec.volumes.iter().flatten().enumerate();
    let mounted = volumes.filter(|(_, volume)| mounts.iter().any(|it| it.name == volume.name));

    let mut all = references::of_environment(member);
    all.extend(mounted.flat_map(|(index, it)| references::of_volume(member.site, index, it)));
    all
}

/// A value of several lines is a file, and is meant to end so.
fn key_with_line_break(member: Member<'_>, object: &ObjectKey) -> Option<String> {
    if object.kind != podlab_model::Kind::Secret {
        return None;
    }

    let secret = read::<Secret>(member.cluster(), &object.namespace, &object.name)?;
    let (key, _) = secret.data.as_ref()?.iter().find(|(_, value)| {
        value.0.strip_suffix(b"\n").is_some_and(|line| !line.is_empty() && !line.contains(&b'\n'))
    })?;
    Some(key.clone())
}
