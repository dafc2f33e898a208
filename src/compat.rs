//! `podlab::machine` as it was released: one module for the kernel and its guests, which are now
//! crates of their own. podlab itself uses none of this.
#![expect(deprecated, reason = "old items refer to each other")]

use std::ops::{Deref, DerefMut};

use podlab_engine::SimTime;
use podlab_guests::compat::Catalogue;
use podlab_machine::MachineConfig;
use podlab_machine::fs::Directory;
use podlab_machine::kernel::{self, HostPid, Timer};

/// The computer under the kubelet, and what runs on it.
pub mod machine {
    pub use podlab_guest_program::Monitors;
    pub use podlab_guests::compat::Catalogue;
    pub use podlab_machine::*;

    /// Container images, defined as data.
    pub mod image {
        pub use podlab_guests::compat::Catalogue;
        pub use podlab_machine::image::*;

        pub mod catalogue {
            pub use podlab_guests::compat::Catalogue;
            pub use podlab_machine::image::catalogue::*;
        }
    }

    /// The in-memory file system.
    pub mod fs {
        pub use podlab_machine::fs::*;

        pub mod host {
            pub use crate::compat::root_filesystem;
        }
    }

    /// The simulated kernel.
    pub mod kernel {
        pub use crate::compat::Shared;
        pub use podlab_machine::kernel::*;

        pub mod run {
            pub use podlab_machine::compat::Step;
        }

        pub mod shared {
            pub use crate::compat::Shared;
            pub use podlab_machine::kernel::shared::*;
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

/// The files of a machine that has just been set up, with all of podlab's tools.
#[deprecated(note = "use `Machine::host_files`")]
#[must_use]
pub fn root_filesystem(name: &str) -> Directory {
    podlab_machine::fs::host::root_filesystem(name, &Catalogue::default())
}

/// The state that all sandboxes of a machine share, with all of podlab's guests.
///
/// It adds the constructor that brings the guests along, which the kernel's own type cannot have,
/// and stands wherever that one is asked for.
#[deprecated(note = "use `Machine::with_main_process`, which lends a whole kernel")]
#[derive(Clone, Debug)]
pub struct Shared(kernel::Shared);

impl Shared {
    /// `first_id` separates this machine's ids from those of other machines.
    #[must_use]
    pub fn new(config: &MachineConfig, first_id: u64) -> Self {
        Self(kernel::Shared::new(config, first_id, &Catalogue::default()))
    }

    // `Deref` would find the following in a method call, but not by a path like `Shared::schedule`.

    pub fn allocate_id(&mut self) -> u64 {
        self.0.allocate_id()
    }

    pub fn allocate_pid(&mut self) -> HostPid {
        self.0.allocate_pid()
    }

    #[must_use]
    pub fn next_host_pid(&self) -> u32 {
        self.0.next_host_pid()
    }

    pub fn schedule(&mut self, at: SimTime, timer: Timer) {
        self.0.schedule(at, timer);
    }
}

impl Deref for Shared {
    type Target = kernel::Shared;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Shared {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.0
    }
}
