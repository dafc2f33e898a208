/* A release aborts on a panic, and has no symbols for a backtrace. With LTO, the compiler writes these tables even if it
   is told not to: they are 4 MB. mold and gold do not know INSERT, so only the packages are linked with this. */
SECTIONS { /DISCARD/ : { *(.eh_frame) } } INSERT AFTER .text;
