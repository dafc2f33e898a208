//! etcd alarms, which block writes until an operator disarms them.

use std::fmt;

use crate::member_id::MemberId;

/// An alarm that one member raised for the whole group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Alarm {
    pub member: MemberId,
    pub kind: AlarmKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AlarmKind {
    /// The database of the member has reached its quota.
    NoSpace,
}

/// As `etcdctl alarm list` prints it: `memberID:8630161756594109333 alarm:NOSPACE`.
impl fmt::Display for Alarm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { member, kind: AlarmKind::NoSpace } = self;
        write!(f, "memberID:{} alarm:NOSPACE", member.0)
    }
}
