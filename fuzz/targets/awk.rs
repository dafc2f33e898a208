//! Programs of awk, parsed and compiled. The first byte chooses between mawk and busybox.
#![no_main]

use podlab_machine::image::executable::Flavour;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Some((choice, program)) = bytes.split_first() else { return };
    let Ok(program) = str::from_utf8(program) else { return };
    let flavour = if choice & 1 == 0 { Flavour::Gnu } else { Flavour::Busybox };

    drop(podlab_guest_tools::compile_awk(program, flavour));
});
