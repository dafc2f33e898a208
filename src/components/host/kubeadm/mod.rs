//! `kubeadm`: its commands are in [`setup`], and its rules for versions in `policy`.

mod policy;
pub mod setup;

use podlab_printers::tabwriter::{self, Spacing};

fn table(text: &str) -> String {
    tabwriter::align(text, Spacing { width_min: 10, padding: 3 })
}
