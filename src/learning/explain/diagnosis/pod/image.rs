//! An image that cannot be pulled: its name, its tag, its registry, the login, the pull policy.

use std::sync::Arc;

use podlab_cluster::{Cluster, Fault};
use podlab_engine::Sort;
use podlab_kubelet::pod::worker::Step;
use podlab_machine::RegistryState;
use podlab_machine::image::{Image, Reference};
use podlab_model::core::{Secret, ServiceAccount};
use podlab_model::suggest::{closest, edit_distance};
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use serde_json::{Value, json};

use super::guess::{Aspect, Guess};
use super::own_image;
use super::site::{Member, field_of, one_line};
use crate::diagnosis::Health;
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{in_namespace, pod_key, read, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::{Loss, Remedy};
use crate::diagnosis::root::{Culprit, fault_kind};
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum ImageFinding {
        "image-is-pulled" => Pulling { image: String, node: Arc<str> },
        "image-name-invalid" => InvalidName { image: String, reason: String },
        "image-never-pulled" => NeverPulled { image: String, node: Arc<str> },
        "image-tag-missing" => NoTag { repository: String, tag: String },
        "image-repository-missing" => NoRepository { image: String, registry: String },
        "image-registry-unknown" => NoRegistry { image: String, registry: String },
        "registry-fails" => RegistryFails { image: String, registry: String, state: &'static str },
        "registry-slow" => RegistrySlow { image: String, registry: String, percent: u64 },
        "image-needs-login" => NeedsLogin { image: String, registry: String },
        "pull-secret-missing" => SecretMissing { image: String, secret: ObjectKey },
        "pull-secret-other-registry" => OtherRegistry { secret: ObjectKey, registry: String },
        "pull-secret-refused" => Refused { secret: ObjectKey, registry: String },
        "image-disk-full" => DiskFull { image: String, node: Arc<str> },
        "image-pull-retried" => Retried { image: String },
        "image-has-tags" => Tags { tags: Vec<String> },
        "use-image" => UseImage { image: String },
        "correct-image" => CorrectImage {},
        "allow-pull" => AllowPull {},
        "use-cached-image" => UseCached {},
        "registry-returns" => RegistryReturns { registry: String },
        "use-pull-secret" => UseSecret { secret: ObjectKey },
        "create-pull-secret" => CreateSecret { registry: String },
    }
}

const PULL_FAILURES: [&str; 4] =
    ["ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName"];

/// An image that a container needs: its own, or that of a volume.
struct Wanted<'c> {
    member: Member<'c>,
    image: String,
    field: Field,
    policy_field: Field,
}

/// `None` unless the container waits for an image.
pub(super) fn examine(member: Member<'_>) -> Option<Verdict> {
    let reason = member.slot.reason.as_ref().filter(|it| PULL_FAILURES.contains(&it.reason));
    let is_pulling = matches!(member.step(), Some(Step::Pulling(_)));
    if reason.is_none() && !is_pulling {
        return None;
    }

    let wanted = Wanted::next(member);
    let image = wanted.image.clone();
    let verdict = wanted.obstacle(reason.is_some()).unwrap_or_else(|| match reason {
        Some(_) if !is_pulling => Verdict::progressing(ImageFinding::Retried { image }),
        _ => Verdict::progressing(ImageFinding::Pulling { image, node: wanted.node() }),
    });

    // Every restart with the policy `Always` pulls, and the crash before it is the real news.
    let is_routine = reason.is_none() && member.current().is_some();
    (!is_routine || verdict.health == Health::Unwell).then_some(verdict)
}

pub(super) fn in_catalogue(member: Member<'_>, image: &str) -> Option<Arc<Image>> {
    member.site.machine().catalogue().get(&Reference::parse(image).ok()?)
}

impl<'c> Wanted<'c> {
    /// The images of its volumes come first.
    fn next(member: Member<'c>) -> Self {
        let site = member.site;
        let mounts = member.spec.volume_mounts.as_deref().unwrap_or_default();
        for (index, volume) in site.pod.spec.volumes.iter().flatten().enumerate() {
            if let Some(source) = &volume.image
                && mounts.iter().any(|mount| mount.name == volume.name)
                && !site.worker.volumes.mounted.contains_key(volume.name.as_str())
            {
                let place = field_of(site.pod, &format!("/spec/volumes/{index}/image"));
                let image = source.reference.clone().unwrap_or_default();
                let policy_field = place.child("pullPolicy");
                return Self { member, image, field: place.child("reference"), policy_field };
            }
        }

        let image = member.spec.image.clone().unwrap_or_default();
        let policy_field = member.field("/imagePullPolicy");
        Self { member, image, field: member.field("/image"), policy_field }
    }

    fn node(&self) -> Arc<str> {
        Arc::clone(&self.member.site.node.name)
    }

    fn use_image(&self, image: String) -> Remedy {
        let value = json!(image);
        Remedy::set(ImageFinding::UseImage { image }, self.member.cluster(), &self.field, value)
    }

    fn set_policy(&self, advice: ImageFinding) -> Remedy {
        Remedy::set(advice, self.member.cluster(), &self.policy_field, json!("IfNotPresent"))
    }

    /// Why a pull would fail now.
    fn obstacle(&self, has_failed: bool) -> Option<Verdict> {
        let machine = self.member.site.machine();
        let image = self.image.clone();
        let reference = match Reference::parse(&image) {
            Ok(reference) => reference,
            Err(reason) => return Some(self.invalid_name(reason)),
        };

        let is_present = matches!(machine.image_status(&image), Ok(Some(_)));
        if !is_present
            && machine.catalogue().get(&reference).is_none()
            && let Some(verdict) = own_image::not_pushed(self.member, &self.field, &reference)
        {
            return Some(verdict);
        }
        if !is_present && self.policy_field.value(self.member.cluster()) == Some(json!("Never")) {
            let verdict = Verdict::unwell(ImageFinding::NeverPulled { image, node: self.node() });
            let remedy = self.set_policy(ImageFinding::AllowPull {});
            return Some(verdict.at_field(self.policy_field.clone()).remedy(remedy));
        }

        let Some(found) = machine.catalogue().get(&reference) else {
            return Some(self.unknown(&reference));
        };
        let state = machine.registries().get(reference.registry.as_str()).copied();
        if let Some(verdict) = state.and_then(|it| self.registry_fault(&reference, it, is_present))
        {
            return Some(verdict);
        }

        // Only the registry can say whether a login is good, so it has to have said no.
        let needs_login = found.spec.credentials.is_some() || state == Some(RegistryState::Private);
        if needs_login && has_failed {
            return self.login(&reference.registry, &found);
        }

        let free = machine.config().disk_bytes.saturating_sub(machine.disk_used());
        (has_failed && found.info.size > free).then(|| {
            Verdict::unwell(ImageFinding::DiskFull { image, node: self.node() })
                .because_of(Subject::Machine(self.node()))
        })
    }

    fn invalid_name(&self, reason: String) -> Verdict {
        let tidy = self.image.to_lowercase().replace("::", ":").replace(' ', "");
        let remedy = match in_catalogue(self.member, &tidy) {
            Some(_) => self.use_image(tidy),
            None => Remedy::advice(ImageFinding::CorrectImage {}),
        };
        let finding = ImageFinding::InvalidName { image: one_line(&self.image), reason };
        Verdict::unwell(finding).at_field(self.field.clone()).remedy(remedy)
    }

    /// For an image that no registry has.
    fn unknown(&self, reference: &Reference) -> Verdict {
        let catalogue = self.member.site.machine().catalogue();
        let name = reference.name();
        let tag = reference.tag.clone().unwrap_or_default();
        // podlab knows the official images, but not their oldest versions.
        let major = |tag: &str| tag.split(['.', '-']).next()?.parse::<u32>().ok();
        let oldest = catalogue.listed_tags(&name).filter_map(major).min();
        let is_ancient = major(&tag).zip(oldest).is_some_and(|(own, oldest)| own < oldest);
        let is_certain = podlab_machine::image::stand_in::is_official(&name) && !is_ancient;
        let guess =
            (!is_certain).then(|| Guess { image: self.image.clone(), about: Aspect::Existence });
        if catalogue.has_repository(&name) {
            let repository = short_name(&name).to_owned();
            let mut tags: Vec<String> = catalogue.listed_tags(&name).map(str::to_owned).collect();
            // The most alike comes first, and of two the later, which is the newer.
            tags.reverse();
            tags.stable_sort_by_key(|other| edit_distance(&tag, other));
            let remedy = tags.first().map(|near| {
                let remedy = self.use_image(format!("{repository}:{near}"));
                // A mere guess comes after the way back to what has worked.
                if closest(&tag, [near.as_str()]).is_some() {
                    remedy
                } else {
                    remedy.losing(Loss::Version {})
                }
            });
            return Verdict::unwell(ImageFinding::NoTag { repository, tag })
                .guessing(guess)
                .note(ImageFinding::Tags { tags })
                .at_field(self.field.clone())
                .remedy(remedy.unwrap_or(Remedy::advice(ImageFinding::CorrectImage {})));
        }

        // A stand-in would run for another tag, so podlab has no reason to doubt the repository.
        if in_catalogue(self.member, &format!("{name}:latest")).is_some() {
            return Verdict::unwell(ImageFinding::NoTag {
                repository: short_name(&name).to_owned(),
                tag,
            })
            .at_field(self.field.clone())
            .remedy(Remedy::advice(ImageFinding::CorrectImage {}));
        }

        // The tag stays as it was written, which may be not at all.
        let written = self.image.strip_suffix(&format!(":{tag}")).map(|_| format!(":{tag}"));
        let near = closest(short_name(&name), catalogue.repository_names().map(short_name));
        let near = near.map(|near| format!("{near}{}", written.unwrap_or_default()));
        let remedy = near.filter(|near| in_catalogue(self.member, near).is_some());
        let remedy = remedy.map(|image| self.use_image(image));

        let image = self.image.clone();
        let registry = reference.registry.clone();
        let finding = if catalogue.has_registry(&registry) {
            ImageFinding::NoRepository { image, registry }
        } else {
            ImageFinding::NoRegistry { image, registry }
        };
        // Nobody else can publish a near miss of an official image, such as `ngnix`.
        let is_slip = remedy.is_some() && !short_name(&name).contains('/');
        Verdict::unwell(finding)
            .guessing(guess.filter(|_| !is_slip))
            .at_field(self.field.clone())
            .remedy(remedy.unwrap_or(Remedy::advice(ImageFinding::CorrectImage {})))
    }

    fn registry_fault(
        &self,
        reference: &Reference,
        state: RegistryState,
        is_present: bool,
    ) -> Option<Verdict> {
        let image = self.image.clone();
        let registry = reference.registry.clone();
        let fails = |state| {
            let registry = registry.clone();
            Verdict::unwell(ImageFinding::RegistryFails { image: image.clone(), registry, state })
        };
        let (mut verdict, fault) = match state {
            RegistryState::Reachable | RegistryState::Private => return None,
            RegistryState::Down => (fails("down"), fault_kind!(RegistryDown)),
            RegistryState::TimesOut => (fails("silent"), fault_kind!(RegistryTimesOut)),
            RegistryState::RateLimited => (fails("limited"), fault_kind!(RegistryRateLimited)),
            RegistryState::Slow(percent) => {
                let registry = registry.clone();
                let finding = ImageFinding::RegistrySlow { image, registry, percent };
                (Verdict::progressing(finding), fault_kind!(RegistrySlow))
            }
        };

        if let Some(culprit) = Culprit::fault(self.member.cluster(), fault, &registry) {
            verdict = verdict.rooted_in(culprit);
        }
        if is_present {
            verdict = verdict.remedy(self.set_policy(ImageFinding::UseCached {}));
        }
        let repair = Fault::RegistryUp { registry: Some(registry.clone()) };
        Some(verdict.remedy(Remedy::repair(ImageFinding::RegistryReturns { registry }, repair)))
    }

    /// `None` if the Pod has a login that works.
    fn login(&self, registry: &str, found: &Image) -> Option<Verdict> {
        let cluster = self.member.cluster();
        let pod = self.member.site.pod;
        let namespace = pod.metadata.namespace();
        let list = field_of(pod, "/spec/imagePullSecrets");
        let named = pod.spec.image_pull_secrets.as_deref().unwrap_or_default();
        let secrets: Vec<_> =
            named.iter().map(|it| read::<Secret>(cluster, namespace, &it.name)).collect();
        if secrets.iter().flatten().any(|secret| opens(secret, registry, found)) {
            return None;
        }

        let image = self.image.clone();
        let create = Remedy::advice(ImageFinding::CreateSecret { registry: registry.to_owned() });
        let has_login = |it: &Option<Arc<Secret>>| {
            it.as_ref().is_some_and(|it| login_in(it, registry).is_some())
        };
        let index = secrets.iter().position(has_login).unwrap_or(0);
        let Some(reference) = named.get(index) else {
            let verdict =
                Verdict::unwell(ImageFinding::NeedsLogin { image, registry: registry.to_owned() });
            let verdict = match Culprit::fault(cluster, fault_kind!(RegistryPrivate), registry) {
                Some(fault) if found.spec.credentials.is_none() => verdict.rooted_in(fault),
                // A Pod that names none gets those of its ServiceAccount.
                _ => {
                    let account = pod.spec.service_account_name.as_deref().unwrap_or("default");
                    let account = ObjectKey::new(Kind::ServiceAccount, namespace, account);
                    let workload = workload_of(cluster, &pod_key(pod));
                    let has_template = !matches!(workload.kind, Kind::Pod | Kind::CronJob);
                    let lacks_account = has_template
                        && *account.name == *"default"
                        && has_idle_account(cluster, namespace);
                    let other = match lacks_account {
                        true => Field::new(&workload, "/spec/template/spec/serviceAccountName"),
                        false => Field::new(&account, "/imagePullSecrets"),
                    };
                    verdict.at_field(list.clone()).or_at(cluster, &other)
                }
            };
            return Some(verdict.remedy(self.use_secret(registry, found, &list).unwrap_or(create)));
        };

        let secret = ObjectKey::new(Kind::Secret, namespace, reference.name.as_str());
        let data = Field::new(&secret, "/data");
        let verdict = match &secrets[index] {
            None if Culprit::deletion(cluster, &secret).is_some() => {
                Verdict::unwell(ImageFinding::SecretMissing { image, secret: secret.clone() })
                    .because_of(secret)
            }
            None => Verdict::unwell(ImageFinding::SecretMissing { image, secret: secret.clone() })
                .note_if(near_note(cluster, &secret))
                .at_field(list.child(&index.to_string()).child("name")),
            known if has_login(known) => {
                Verdict::unwell(ImageFinding::Refused { secret, registry: registry.to_owned() })
                    .at_field(data)
            }
            Some(_) => Verdict::unwell(ImageFinding::OtherRegistry {
                secret,
                registry: registry.to_owned(),
            })
            .at_field(data),
        };
        Some(verdict.remedy(self.use_secret(registry, found, &list).unwrap_or(create)))
    }

    /// With a Secret of the namespace whose login works.
    fn use_secret(&self, registry: &str, found: &Image, list: &Field) -> Option<Remedy> {
        let cluster = self.member.cluster();
        let namespace = self.member.site.pod.metadata.namespace();
        let mut secrets = in_namespace::<Secret>(cluster, namespace).into_iter();
        let good = secrets.find(|secret| opens(secret, registry, found))?;

        let name = good.metadata.name();
        let advice =
            ImageFinding::UseSecret { secret: ObjectKey::new(Kind::Secret, namespace, name) };
        Some(Remedy::set(advice, cluster, list, json!([{"name": name}])))
    }
}

/// As people write it: `nginx`, `podlab/web`, `registry.k8s.io/pause`.
fn short_name(name: &str) -> &str {
    let name = name.trim_prefix("docker.io/");
    name.trim_prefix("library/")
}

/// The entry for a registry in the Docker configuration of a Secret.
fn login_in(secret: &Secret, registry: &str) -> Option<Value> {
    let data = secret.data.as_ref()?;
    let bytes = data.get(".dockerconfigjson").or_else(|| data.get(".dockercfg"))?;
    let document: Value = serde_json::from_slice(&bytes.0).ok()?;
    let entries = document.get("auths").unwrap_or(&document).as_object()?;

    let (_, entry) = entries.iter().find(|(server, _)| {
        let server = server.split_once("://").map_or(server.as_str(), |(_, rest)| rest);
        let host = server.split('/').next().unwrap_or_default();
        host == registry || host == "index.docker.io" && registry == "docker.io"
    })?;
    Some(entry.clone())
}

/// A registry that a fault has made private takes any login.
fn opens(secret: &Secret, registry: &str, image: &Image) -> bool {
    let Some(entry) = login_in(secret, registry) else { return false };
    let Some(login) = &image.spec.credentials else { return true };

    // `auth` is both in Base64, which is how a `ByteString` is written.
    let pair = format!("{}:{}", login.username, login.password);
    let auth = json!(podlab_model::ByteString(pair.into_bytes()));
    match entry.get("password") {
        Some(password) => *password == *login.password && entry["username"] == *login.username,
        None => entry["auth"] == auth,
    }
}

/// Whether a ServiceAccount has pull secrets, and no Pod uses it.
fn has_idle_account(cluster: &Cluster, namespace: &str) -> bool {
    let pods = in_namespace::<Pod>(cluster, namespace);
    in_namespace::<ServiceAccount>(cluster, namespace).iter().any(|account| {
        let name = Some(account.metadata.name());
        account.image_pull_secrets.is_some()
            && pods.iter().all(|it| it.spec.service_account_name.as_deref() != name)
    })
}
