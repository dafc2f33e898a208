//! The words, marks and colours of the [`Picture`](podlab_picture::Picture) of a cluster.
//!
//! [`scene`] decides what it shows. [`figure`] turns it into cards and wires for a web page, and
//! [`reading`] into sentences. `faces/tui/matrix` lays it out in cells. The other modules have the
//! words that these three share.

pub mod access;
pub mod bands;
pub mod claims;
pub mod control_plane;
pub mod echo;
pub mod figure;
pub mod gates;
pub mod headline;
pub mod ink;
pub mod lanes;
pub mod legend;
pub mod look;
pub mod phrase;
pub mod quota;
pub mod reading;
pub mod requests;
pub mod ruler;
pub mod scene;
pub mod spot;
pub mod words;
pub mod workload;
