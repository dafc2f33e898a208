//! `podlab::machine` as it was released: one module for the kernel and its guests, which are now
//! crates of their own. podlab itself uses none of this.

use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use podlab_machine::image::{Image, ImageSpec, Reference};

/// The computer under the kubelet, and what runs on it.
pub mod machine {
    pub use super::Catalogue;
    pub use podlab_guest_program::Monitors;
    pub use podlab_machine::*;

    /// Container images, defined as data.
    pub mod image {
        pub use crate::compat::Catalogue;
        pub use podlab_machine::image::*;

        pub mod catalogue {
            pub use crate::compat::Catalogue;
            pub use podlab_machine::image::catalogue::*;
        }
    }

    /// Programs that an image describes as data.
    pub mod program {
        pub use podlab_guest_program::{Program, prometheus, serve, template};
        pub use podlab_machine::guest::write_line;

        pub mod builtin {
            pub use podlab_machine::image::spec::BuiltinKind;
        }

        pub mod lifecycle {
            pub use podlab_guest_program::lifecycle::*;
            pub use podlab_machine::guest::write_line;
        }
    }

    /// The interpreter of dash, bash and ash.
    pub mod shell {
        pub use podlab_guest_common::{escape, glob, pattern};
        pub use podlab_guest_shell::{
            Frame, Shell, State, arithmetic, assign, ast, builtin, compound, expand, fork, frame,
            interactive, is_keyword, parameter, parse, positional, redirect, simple, start, state,
            step, string_ops, trace, wait,
        };
    }

    /// Unix tools.
    pub mod command {
        pub use podlab_guest_admin::crictl;
        pub use podlab_guest_common::resolve;
        pub use podlab_guest_program::promtool;
        pub use podlab_guest_shell::utility::{echo, kill, printf, test};
        pub use podlab_guest_tools::{
            ToolProcess, allocate, copy_move, date, du, expr, files, ip, ls, memory, mounts, net,
            netstat, ps, readlink, run, sed_in_place, stat, sysctl, system_info, tar,
        };
        pub use podlab_machine::guest::{CommandError, Context, INNER_NEWLINE, run_immediate};

        pub mod basics {
            pub use podlab_guest_tools::basics::*;
            pub use podlab_model::time::EPOCH_UNIX_SECONDS as START_UNIX_SECONDS;
        }

        pub mod filter {
            pub use podlab_guest_tools::filter::*;
            pub use podlab_machine::options as arguments;
        }

        pub mod permissions {
            pub use podlab_guest_common::file_mode::apply_mode;
            pub use podlab_guest_tools::permissions::*;
        }
    }
}

/// All images of all registries, with the guests that run in them.
///
/// It adds the constructors that bring the guests along, which the kernel's own catalogue cannot
/// have, and stands wherever that one is asked for.
#[derive(Clone, Debug)]
pub struct Catalogue(podlab_machine::Catalogue);

impl Catalogue {
    /// The built-in images, parsed once.
    ///
    /// # Errors
    /// Names the invalid file.
    pub fn built_in() -> Result<Self, String> {
        podlab_guests::catalogue().map(Self)
    }

    /// The JSON Schema of a catalogue file.
    #[must_use]
    pub fn schema() -> schemars::Schema {
        podlab_machine::Catalogue::schema()
    }

    /// Reads a catalogue file.
    ///
    /// # Errors
    /// The message includes the line or field path.
    pub fn read(text: &str) -> Result<Vec<ImageSpec>, String> {
        podlab_machine::Catalogue::read(text)
    }

    /// This catalogue with a stand-in for every unknown image of a plausible name.
    #[must_use]
    pub fn with_stand_ins(&self) -> Self {
        Self(self.0.with_stand_ins())
    }

    // `Deref` would find the following in a method call, but not by a path like `Catalogue::get`.

    /// See [`podlab_machine::Catalogue::overlay`].
    ///
    /// # Errors
    /// If an image is invalid.
    pub fn overlay(&mut self, specs: Vec<ImageSpec>) -> Result<(), String> {
        self.0.overlay(specs)
    }

    #[must_use]
    pub fn get(&self, reference: &Reference) -> Option<Arc<Image>> {
        self.0.get(reference)
    }

    #[must_use]
    pub fn has_repository(&self, name: &str) -> bool {
        self.0.has_repository(name)
    }

    #[must_use]
    pub fn has_registry(&self, registry: &str) -> bool {
        self.0.has_registry(registry)
    }

    #[must_use]
    pub fn registries(&self) -> BTreeSet<Arc<str>> {
        self.0.registries()
    }

    pub fn iter(&self) -> impl Iterator<Item = &Arc<Image>> {
        self.0.iter()
    }
}

impl Default for Catalogue {
    fn default() -> Self {
        Self(podlab_machine::Catalogue::new(podlab_guests::registry()))
    }
}

impl From<podlab_machine::Catalogue> for Catalogue {
    fn from(catalogue: podlab_machine::Catalogue) -> Self {
        Self(catalogue)
    }
}

impl Borrow<podlab_machine::Catalogue> for Catalogue {
    fn borrow(&self) -> &podlab_machine::Catalogue {
        &self.0
    }
}

impl Deref for Catalogue {
    type Target = podlab_machine::Catalogue;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Catalogue {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}
