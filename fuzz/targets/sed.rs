//! Scripts of sed, run on a few lines. The first byte chooses between GNU and busybox, and `-E`.
#![no_main]

use podlab_guest_tools::Sed;
use podlab_machine::image::executable::Flavour;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Some((choice, script)) = bytes.split_first() else { return };
    let Ok(script) = str::from_utf8(script) else { return };
    let flavour = if choice & 1 == 0 { Flavour::Gnu } else { Flavour::Busybox };
    let Ok(mut sed) = Sed::new(script, choice & 2 != 0, false, flavour) else { return };

    // A script with a loop may rightly run for ever.
    if script.contains([':', 'D']) {
        return;
    }

    let mut out = Vec::new();
    for line in ["ab é", "", "c1"] {
        if !sed.feed_line(line.to_owned(), &mut out) || sed.is_busy() {
            return;
        }
    }
    sed.finish(&mut out);
});
