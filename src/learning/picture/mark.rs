//! How the things in a picture are named, and how they are doing.

use std::ops::Deref;

use schemars::JsonSchema;
use serde::{Serialize, Serializer};

use podlab_model::{Kind, Object, ObjectKey};

/// The object that a part of the picture stands for. It is serialised as `pods/default/web`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Id(pub ObjectKey);

impl Id {
    pub(crate) fn new(kind: Kind, namespace: &str, name: &str) -> Self {
        Self(ObjectKey::new(kind, namespace, name))
    }

    pub(crate) fn of(object: &Object) -> Self {
        Self(object.key())
    }
}

impl Deref for Id {
    type Target = ObjectKey;

    fn deref(&self) -> &ObjectKey {
        &self.0
    }
}

impl Serialize for Id {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0.path())
    }
}

/// How something is doing. The later ones need more attention.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub enum Mark {
    Veiled,
    /// It has ended as it should.
    Done,
    Ready,
    Terminating,
    Starting,
    /// It has no node, or no volume.
    Waiting,
    /// It was asked for, and does not exist.
    Missing,
    /// Its node does not answer.
    Unknown,
    Broken,
}

impl Mark {
    #[must_use]
    pub fn is_well(self) -> bool {
        self <= Self::Ready
    }
}

/// A number of Pods, and the worst of their marks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Tally {
    pub count: u32,
    pub well: u32,
    pub worst: Option<Mark>,
}

impl Tally {
    pub(crate) fn count(&mut self, mark: Mark) {
        self.add(Self { count: 1, well: mark.is_well().into(), worst: Some(mark) });
    }

    pub(crate) fn add(&mut self, other: Self) {
        self.count += other.count;
        self.well += other.well;
        self.worst = self.worst.max(other.worst);
    }

    #[must_use]
    pub fn is_well(self) -> bool {
        self.well == self.count
    }
}

/// The Pods of a row, counted in all and in each lane.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, JsonSchema)]
pub struct Spread {
    pub all: Tally,
    pub lanes: Vec<Tally>,
}

impl Spread {
    #[must_use]
    pub fn over(lanes: usize) -> Self {
        Self { all: Tally::default(), lanes: vec![Tally::default(); lanes] }
    }

    pub(crate) fn count(&mut self, lane: Option<usize>, mark: Mark) {
        self.all.count(mark);
        if let Some(lane) = lane {
            self.lanes[lane].count(mark);
        }
    }

    pub(crate) fn add(&mut self, other: &Self) {
        self.all.add(other.all);
        for (lane, other) in self.lanes.iter_mut().zip(&other.lanes) {
            lane.add(*other);
        }
    }
}
