//! Field managers and their encoding in `metadata.managedFields`.
//!
//! Source: `managedfields/internal/managedfields.go`, `capmanagers.go`.

use podlab_engine::{Sort, SortedMap};
use podlab_model::fields::FieldSet;
use podlab_model::metav1::{FieldsV1, ManagedFieldsEntry, ObjectMeta, Time};
use podlab_model::{Kind, time};

/// Beyond this number, the oldest update managers are merged. Source: `DefaultMaxUpdateManagers`.
const UPDATERS_MAX: usize = 10;
const ANCIENT_CHANGES: &str = "ancient-changes";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Operation {
    Apply,
    /// Create, update or patch.
    Update,
}

impl Operation {
    fn as_str(self) -> &'static str {
        match self {
            Self::Apply => "Apply",
            Self::Update => "Update",
        }
    }
}

/// The identity of a `managedFields` entry.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Manager {
    pub(super) name: String,
    pub(super) operation: Operation,
    /// Empty for `Apply`, whose identity does not depend on the version.
    pub(super) api_version: String,
    pub(super) subresource: String,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct OwnedFields {
    pub(super) fields: FieldSet,
    /// The version in which the fields are named.
    pub(super) api_version: String,
    /// The time of the manager's last write.
    pub(super) time: Option<Time>,
}

/// The managers of one object.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Managers(pub(super) SortedMap<Manager, OwnedFields>);

/// The meaning of `metadata.managedFields` in a request body.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SubmittedManagers {
    /// The field is absent or invalid.
    Keep,
    Reset,
    Replace(Managers),
}

impl SubmittedManagers {
    /// Removes `managedFields` from `meta` and interprets it.
    pub(crate) fn take(meta: &mut ObjectMeta) -> Self {
        let Some(entries) = meta.managed_fields.take() else { return Self::Keep };
        // An empty list, or a list with an empty entry.
        if entries.is_empty() || entries == [ManagedFieldsEntry::default()] {
            return Self::Reset;
        }
        Managers::decode(&entries).map_or(Self::Keep, Self::Replace)
    }
}

impl Managers {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Parses `metadata.managedFields`; errors use upstream's messages.
    pub(crate) fn decode(entries: &[ManagedFieldsEntry]) -> Result<Self, String> {
        let mut managers = Self::default();
        for (index, entry) in entries.iter().enumerate() {
            let operation = match entry.operation.as_deref() {
                Some("Apply") => Operation::Apply,
                Some("Update") => Operation::Update,
                _ => return Err("operation must be `Apply` or `Update`".into()),
            };

            let api_version = entry.api_version.clone().unwrap_or_default();
            if api_version.is_empty() {
                return Err("apiVersion must not be empty".into());
            }
            match entry.fields_type.as_deref().unwrap_or_default() {
                "FieldsV1" => {}
                "" => return Err(format!("missing fieldsType in managed fields entry {index}")),
                other => {
                    return Err(format!(
                        "invalid fieldsType {other:?} in managed fields entry {index}"
                    ));
                }
            }

            let fields = match &entry.fields_v1 {
                Some(FieldsV1(value)) => FieldSet::from_value(value)?,
                None => FieldSet::default(),
            };
            let manager = Manager {
                name: entry.manager.clone().unwrap_or_default(),
                operation,
                api_version: if operation == Operation::Apply {
                    String::new()
                } else {
                    api_version.clone()
                },
                subresource: entry.subresource.clone().unwrap_or_default(),
            };

            let owned = OwnedFields { fields, api_version, time: entry.time.clone() };
            managers.0.insert(manager, owned);
        }

        Ok(managers)
    }

    /// Builds `metadata.managedFields`: `Apply` entries first, then by time and name.
    pub(crate) fn encode(&self) -> Vec<ManagedFieldsEntry> {
        let entries = self.0.iter().map(|(manager, owned)| ManagedFieldsEntry {
            api_version: Some(owned.api_version.clone()),
            fields_type: Some("FieldsV1".into()),
            fields_v1: Some(FieldsV1(owned.fields.to_value())),
            manager: non_empty(&manager.name),
            operation: Some(manager.operation.as_str().into()),
            subresource: non_empty(&manager.subresource),
            time: owned.time.clone(),
        });

        let mut entries: Vec<_> = entries.collect();
        entries.stable_sort_by(|one, other| sort_key(one).cmp(&sort_key(other)));
        entries
    }

    pub(crate) fn eq_ignoring_times(&self, other: &Self) -> bool {
        self.without_times().eq(other.without_times())
    }

    fn without_times(&self) -> impl Iterator<Item = (&Manager, &FieldSet, &str)> {
        self.0.iter().map(|(manager, owned)| (manager, &owned.fields, owned.api_version.as_str()))
    }

    /// Drops entries whose API version is not served.
    pub(super) fn drop_unknown_versions(&mut self, kind: Kind) {
        // Field sets are not converted, so those of every version of a custom kind stay.
        let is_custom = matches!(kind, Kind::Custom(_));
        self.0.retain(|_, owned| {
            is_custom || kind.info().matches_gvk(&owned.api_version, kind.name())
        });
    }

    /// Merges the oldest update entries into `ancient-changes` until at most `UPDATERS_MAX` remain.
    pub(super) fn cap_updaters(&mut self) {
        let updaters = self.0.iter().filter(|(manager, _)| manager.operation == Operation::Update);
        let mut updaters: Vec<_> = updaters
            .map(|(manager, owned)| (seconds(owned.time.as_ref()), manager.clone()))
            .collect();
        updaters.stable_sort();

        let mut count = updaters.len();
        let mut first: SortedMap<String, Manager> = SortedMap::new();
        for (_, manager) in updaters {
            if count <= UPDATERS_MAX {
                return;
            }
            let Some(owned) = self.0.get(&manager).cloned() else { continue };

            // Fields of different API versions cannot be merged, so each version has its own
            // bucket.
            let Some(oldest) = first.get(&owned.api_version) else {
                first.insert(owned.api_version.clone(), manager);
                continue;
            };

            let bucket = Manager {
                name: ANCIENT_CHANGES.into(),
                operation: Operation::Update,
                api_version: owned.api_version.clone(),
                subresource: String::new(),
            };
            if !self.0.contains_key(&bucket)
                && let Some(before) = self.0.remove(oldest)
            {
                self.0.insert(bucket.clone(), before);
            }

            self.0.remove(&manager);
            let merged = self.0.entry(bucket).or_default();
            merged.fields = merged.fields.union(&owned.fields);
            merged.time = owned.time;
            count -= 1;
        }
    }
}

fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// An entry without a time counts as the oldest.
fn seconds(time: Option<&Time>) -> i64 {
    time.map_or(0, |time| time.0.as_second())
}

fn sort_key(entry: &ManagedFieldsEntry) -> impl Ord {
    let seconds = seconds(entry.time.as_ref());
    (&entry.operation, seconds, &entry.manager, &entry.api_version, &entry.subresource)
}

pub(super) fn entry_time(at: podlab_engine::SimTime) -> Time {
    time::time(at)
}
