//! `podlab::machine` as it was released: one module for the kernel and its guests, which are now
//! crates of their own. podlab itself uses none of this.
#![expect(deprecated, reason = "old items refer to each other")]

use podlab_machine::Catalogue;
use podlab_machine::fs::Directory;

/// The computer under the kubelet, and what runs on it.
pub mod machine {
    pub use podlab_machine::*;

    /// Container images, defined as data.
    pub mod image {
        pub use podlab_machine::image::*;

        pub mod document {
            pub use podlab_model::yaml::plain::read;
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
        pub use podlab_machine::kernel::*;

        pub mod run {
            pub use podlab_machine::compat::Step;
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
    podlab_machine::fs::host::root_with_tools(name, &Catalogue::default())
}
