//! Methods of earlier releases, which podlab itself no longer uses.

#[expect(deprecated, reason = "it returns the old type")]
impl crate::Shell {
    #[deprecated(note = "use `Guest::step`")]
    pub fn step(
        &mut self,
        host: podlab_machine::kernel::HostPid,
        kernel: &mut podlab_machine::kernel::Kernel<'_>,
    ) -> podlab_machine::compat::Step {
        self.run_until_blocked(host, kernel).into()
    }
}
