//! Programs that an image describes as data, and Prometheus.

pub use podlab_machine::program::{Monitors, prometheus};
