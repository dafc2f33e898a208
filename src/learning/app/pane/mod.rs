//! What the panes show, as rows and sentences. The screen of the same name in `faces/tui/screen`
//! lays them out.

pub mod compare;
pub mod etcd;
pub mod fault_options;
pub mod hall_faults;
pub mod home;
pub mod load;
pub mod network;
pub mod quota;
pub mod reference;
pub mod room_answers;
pub mod selection;
pub mod storage;
pub mod termination;
pub mod trace;
pub mod tree;
pub mod users;
