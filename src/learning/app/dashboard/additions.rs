//! What podlab offers to add to the user's own application, so that every main subject can be tried.

use podlab_model::{Kind, ObjectKey};
use podlab_scenario::assumptions::{QUOTA_NAME, quota_arguments};
use podlab_scenario::catalog;
use podlab_scenario::failure::{Need, Purpose, Script, Survey};
use podlab_session::quoted;
use serde_json::{Value, json};

use super::actions::Effect;
use super::scene::Scene;
use crate::command::choice::Addition;
use crate::outcome::words;
use crate::state::lab::LabCommand;

/// The PVC gets its own namespace, where none of the application's quotas and policies apply.
const STORE_NAMESPACE: &str = "lab-pvc";
const STORE_NAME: &str = "store";

impl Addition {
    /// Those of which the application has none.
    #[must_use]
    pub(crate) fn missing(scene: &Scene<'_>) -> Vec<Self> {
        let is_missing = |addition: &Self| {
            scene.cluster.count_of(addition.kind()) == 0 && addition.is_offered(scene)
        };
        [Self::Quota, Self::Claim].into_iter().filter(is_missing).collect()
    }

    /// The one that gives a failure what it lacks.
    #[must_use]
    pub(crate) fn for_need(scene: &Scene<'_>, need: Need) -> Option<Self> {
        let addition = match need {
            Need::Quota => Self::Quota,
            Need::Claim => Self::Claim,
            _ => return None,
        };
        addition.is_offered(scene).then_some(addition)
    }

    fn is_offered(self, scene: &Scene<'_>) -> bool {
        catalog::is_own_lab(scene.active.session.scenario())
            && self.object(scene).is_some_and(|key| scene.cluster.object(&key).is_none())
    }

    fn kind(self) -> Kind {
        match self {
            Self::Quota => Kind::ResourceQuota,
            Self::Claim => Kind::PersistentVolumeClaim,
        }
    }

    /// What it creates. `None` for a quota while no namespace has an application.
    fn object(self, scene: &Scene<'_>) -> Option<ObjectKey> {
        if self == Self::Claim {
            return Some(ObjectKey::new(Kind::StatefulSet, STORE_NAMESPACE, STORE_NAME));
        }

        let is_of_application = |key: &ObjectKey| !matches!(&*key.namespace, "" | STORE_NAMESPACE);
        let selected = scene.selected.clone().filter(is_of_application);
        let member = selected.or_else(|| Survey::of(scene.cluster).focus())?;
        Some(ObjectKey::new(Kind::ResourceQuota, &*member.namespace, QUOTA_NAME))
    }

    /// Its row in the menu.
    #[must_use]
    pub(crate) fn label(self, scene: &Scene<'_>) -> String {
        scene.context.text(match self {
            Self::Quota => "dashboard-add-quota",
            Self::Claim => "dashboard-add-claim",
        })
    }

    /// # Errors
    /// Why it cannot be added.
    pub fn effect(self, scene: &Scene<'_>) -> Effect {
        let context = &scene.context;
        let key = self.object(scene).ok_or_else(|| context.text("dashboard-add-no-application"))?;
        if scene.cluster.object(&key).is_some() {
            let object = words::target(&key);
            return Err(context.sentence("dashboard-add-exists", &[("object", &object)]));
        }

        let mut lines = Vec::new();
        match self {
            Self::Quota => {
                lines.push(format!("kubectl {}", quota_arguments(scene.cluster, &key.namespace)));
            }
            Self::Claim => {
                let namespace = ObjectKey::new(Kind::Namespace, "", STORE_NAMESPACE);
                if scene.cluster.object(&namespace).is_none() {
                    lines.push(format!("kubectl create namespace {STORE_NAMESPACE}"));
                }
                let manifest = quoted(&store().to_string());
                lines.push(format!("kubectl -n {STORE_NAMESPACE} create -f - <<< {manifest}"));
            }
        }
        Ok(LabCommand::Run(Script::new(Purpose::Command, lines)))
    }

    /// Says that it was added. `None` until its object exists.
    #[must_use]
    pub fn confirmation(self, scene: &Scene<'_>) -> Option<String> {
        let key = self.object(scene).filter(|key| scene.cluster.object(key).is_some())?;
        let id = match self {
            Self::Quota => "dashboard-added-quota",
            Self::Claim => "dashboard-added-claim",
        };
        Some(scene.context.sentence(id, &[("name", &key.name), ("namespace", &key.namespace)]))
    }
}

/// Tells the user what the application lacks, and how to add it.
#[must_use]
pub fn offer(scene: &Scene<'_>) -> Option<String> {
    let id = match Addition::missing(scene)[..] {
        [] => return None,
        [Addition::Quota] => "dashboard-lacks-quota",
        [Addition::Claim] => "dashboard-lacks-claim",
        _ => "dashboard-lacks-both",
    };
    Some(scene.context.text(id))
}

fn store() -> Value {
    let labels = json!({"app": STORE_NAME});
    let container = json!({
        "name": "redis",
        "image": "redis:8",
        "args": ["--appendonly", "yes"],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    });
    let claim = json!({
        "metadata": {"name": "data"},
        "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    });
    json!({
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": STORE_NAME},
        "spec": {
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}},
            "volumeClaimTemplates": [claim],
        },
    })
}
