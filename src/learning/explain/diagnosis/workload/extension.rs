//! Extensions of the API: APIServices and CustomResourceDefinitions.

use podlab_cluster::Cluster;
use podlab_model::apiregistration::APIService;
use podlab_model::{Object, ObjectKey};

use crate::diagnosis::Field;
use crate::diagnosis::any_object;
use crate::diagnosis::message::findings;
use crate::diagnosis::refusal::backend::Backend;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum Finding {
        "extension-unavailable" => Unavailable { object: ObjectKey },
        "extension-cannot-convert" => CannotConvert { object: ObjectKey },
        "extension-names-taken" => NamesTaken { object: ObjectKey, message: String },
    }
}

pub(super) fn is_available(service: &APIService) -> bool {
    let mut conditions = service.status.iter().flat_map(|it| it.conditions.iter().flatten());
    conditions.any(|condition| condition.type_ == "Available" && condition.status == "True")
}

pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    let key = object.key();
    let (pointer, finding) = match object {
        Object::APIService(_) => ("/spec/service", Finding::Unavailable { object: key.clone() }),
        _ => (
            "/spec/conversion/webhook/clientConfig/service",
            Finding::CannotConvert { object: key.clone() },
        ),
    };

    let backend = Backend::at(cluster, &key.name, Field::new(&key, pointer));
    let fault = backend.and_then(|backend| backend.fault(cluster, &Verdict::unwell(finding)));
    fault.or_else(|| names_taken(object)).unwrap_or_else(|| any_object::examine(cluster, object))
}

fn names_taken(object: &Object) -> Option<Verdict> {
    let Object::CustomResourceDefinition(definition) = object else { return None };
    let mut conditions = definition.status.as_ref()?.conditions.iter().flatten();
    let refusal = conditions.find(|it| it.type_ == "NamesAccepted" && it.status == "False")?;

    let message = refusal.message.clone().unwrap_or_default();
    let verdict = Verdict::unwell(Finding::NamesTaken { object: object.key(), message });
    Some(verdict.at_field(Field::new(&object.key(), "/spec/names")))
}
