//! Checks the manifests: they have to decode without unknown fields, and their images have to exist.

use serde_json::Value;

use crate::field_suggestion;
use crate::spec::ScenarioSpec;
use podlab_machine::Catalogue;
use podlab_machine::image::Reference;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::yaml::span::pointer_of_field;
use podlab_model::{Kind, Object, Resource, decode};

use super::Lint;

struct Known<'a> {
    catalogue: Option<&'a Catalogue>,
    /// Kinds that add-ons and other manifests define.
    defined: &'a [Kind],
}

impl Lint<'_> {
    pub(super) fn manifests(&mut self) {
        let scenario = self.scenario;
        let spec = scenario.spec();
        let catalogue = scenario.catalogue().ok().map(|catalogue| {
            if scenario.spec().cluster.stand_in_images { catalogue.with_stand_ins().into() } else { catalogue }
        });
        let defined = defined_kinds(spec);
        let known = Known { catalogue: catalogue.as_deref(), defined: &defined };
        for (index, object) in spec.manifests.iter().enumerate() {
            self.manifest(&format!("/spec/manifests/{index}"), object, &known);
        }
        for (index, entry) in spec.timeline.iter().enumerate() {
            for (number, object) in entry.apply.iter().enumerate() {
                self.manifest(&format!("/spec/timeline/{index}/apply/{number}"), object, &known);
            }
        }
    }

    fn manifest(&mut self, at: &str, value: &Value, known: &Known<'_>) {
        let mut unknown = Vec::new();
        let is_it = |kind: &&Kind| value["kind"] == kind.info().name && value["apiVersion"] == *kind.api_version();
        let read = match known.defined.iter().find(is_it) {
            Some(kind) => Object::from_value(*kind, value.clone(), &mut unknown),
            None => decode(value.clone(), &mut unknown),
        };
        let object = match read {
            Ok(object) => object,
            Err(error) => {
                let pointer = format!("{at}{}", pointer_of_field(&error.path));
                let message =
                    if error.path.is_empty() { error.message } else { format!("{}: {}", error.path, error.message) };
                return self.error(&pointer, message, hint_for(value, &error.path));
            }
        };
        for path in unknown {
            let (parent, _) = path.rsplit_once('.').unwrap_or(("", &path));
            let place = self.scenario.spans.find(&format!("{at}{}", pointer_of_field(&path)));
            let pointer = if place.is_some() {
                format!("{at}{}", pointer_of_field(&path))
            } else {
                format!("{at}{}", pointer_of_field(parent))
            };
            self.error(&pointer, format!("unknown field \"{path}\""), field_hint(&object, &path));
        }
        if let Some(catalogue) = known.catalogue {
            self.images(at, &object, catalogue);
        }
    }

    fn images(&mut self, at: &str, object: &Object, catalogue: &Catalogue) {
        let (base, spec) = match object {
            Object::Pod(pod) => ("/spec", Some(&*pod.spec)),
            Object::Deployment(deployment) => {
                ("/spec/template/spec", deployment.spec.as_ref().and_then(|spec| spec.template.spec.as_ref()))
            }
            Object::ReplicaSet(set) => {
                let template = set.spec.as_ref().and_then(|spec| spec.template.as_ref());
                ("/spec/template/spec", template.and_then(|template| template.spec.as_ref()))
            }
            _ => return,
        };
        for (index, container) in spec.into_iter().flat_map(|spec| &spec.containers).enumerate() {
            let image = container.image.as_deref().unwrap_or_default();
            let exists = Reference::parse(image).is_ok_and(|reference| catalogue.get(&reference).is_some());
            if !exists {
                let hint = "add it to `images:`, or take one of the catalogue in assets/images".to_owned();
                let pointer = format!("{at}{base}/containers/{index}/image");
                self.warning(&pointer, format!("the image \"{image}\" does not exist; its Pods will not start"), hint);
            }
        }
    }
}

fn defined_kinds(spec: &ScenarioSpec) -> Vec<Kind> {
    let installed = spec.cluster.addons.iter().flat_map(|addon| addon.objects(&spec.cluster.dns.domain));
    let own = spec.manifests.iter().filter_map(|object| decode(object.clone(), &mut Vec::new()).ok());
    let definitions = installed.chain(own);
    definitions
        .flat_map(|one| CustomResourceDefinition::of(&one).map(|one| kinds_of(one)).unwrap_or_default())
        .collect()
}

/// YAML reads an unquoted 7 or true as a number or boolean, where a label needs a string.
fn hint_for(value: &Value, path: &str) -> Option<String> {
    let found = value.pointer(&pointer_of_field(path))?;
    let is_scalar = found.is_number() || found.is_boolean();
    is_scalar.then(|| format!("write it in quotes: \"{found}\""))
}

fn field_hint(object: &Object, path: &str) -> Option<String> {
    if let Some(close) = field_suggestion::suggest(object.kind(), &field_suggestion::path_steps(path)) {
        return Some(format!("did you mean `{close}`?"));
    }
    let singular = object.kind().info().singular;
    let parent = path.rsplit_once('.').map_or("", |(parent, _)| parent);
    let explained = if parent.is_empty() { singular.to_owned() } else { format!("{singular}.{parent}") };
    let explained: String = explained.split('[').map(|part| part.rsplit(']').next().unwrap_or(part)).collect();
    Some(format!("`kubectl explain {explained}` shows what there is"))
}
