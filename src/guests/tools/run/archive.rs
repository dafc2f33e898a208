//! `tar`: its archive is read to the end before it is unpacked.

use std::sync::Arc;

use super::{State, ToolProcess};
use crate::tar::Tar;
use podlab_machine::fs::{Errno, path};
use podlab_machine::guest::Context;
use podlab_machine::image::executable::Flavour;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, OpenMode, ReadOutcome};
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::run::Step;

#[derive(Clone, Debug)]
pub(super) struct ArchiveReader {
    tar: Tar,
    input: OpenId,
    bytes: Vec<u8>,
}

impl ToolProcess {
    /// `tar c|x|t…`
    pub(super) fn tar(
        &mut self,
        args: &[String],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let tar = match Tar::parse(args) {
            Ok(tar) => tar,
            Err(error) => {
                return self.finish(if self.tool.flavour == Flavour::Gnu { 2 } else { 1 }, &error);
            }
        };

        let Some(file) = tar.input().map(str::to_owned) else {
            return self.run_tar(&tar, &[], host, kernel);
        };

        let process = kernel.sandbox.processes.get(&host)?;
        let cwd = Arc::clone(&process.cwd);
        let input = match file.as_str() {
            "-" => process.descriptors.get(&0).copied().ok_or(Errno::BadDescriptor),
            file => kernel.open_path(host, &path::absolute(&cwd, file), OpenMode::Read),
        };
        match input {
            Ok(input) => {
                self.state = State::Tar(Box::new(ArchiveReader { tar, input, bytes: Vec::new() }))
            }
            Err(error) => return self.finish(1, &format!("can't open '{file}': {error}")),
        }
        None
    }

    /// Reads more of an archive; at its end it is unpacked.
    pub(super) fn read_archive(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Option<Step> {
        let State::Tar(archive) = &mut self.state else { return None };
        match kernel.read(archive.input, usize::MAX) {
            Ok(ReadOutcome::Bytes(bytes)) => {
                archive.bytes.extend(bytes);
                None
            }
            Ok(ReadOutcome::WouldBlock(pipe)) => Some(Step::Wait(WaitReason::Pipe(pipe), None)),
            Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => {
                let tar = archive.tar.clone();
                let bytes = std::mem::take(&mut archive.bytes);
                self.run_tar(&tar, &bytes, host, kernel)
            }
        }
    }

    fn run_tar(
        &mut self,
        tar: &Tar,
        archive: &[u8],
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Step> {
        let process = kernel.sandbox.processes.get(&host)?;
        let argv = Arc::clone(&process.argv);
        let env = Arc::clone(&process.env);
        let mut context = Context::new(kernel, host, &argv, self.tool.flavour, env);
        let code = tar.run(archive, &mut context);
        self.finish_with_output(context, code)
    }
}
