//! The lines of klog, the logger of Kubernetes' programs.
//!
//! Source: `k8s.io/klog/v2/internal/buffer`, `FormatHeader`.

use podlab_engine::SimTime;

use crate::time;

/// `E0105 08:00:40.000000       1 run.go:72] text`. `severity` is `I`, `W`, `E` or `F`, and `caller`
/// the place in the program's source.
#[must_use]
pub fn line(severity: char, at: SimTime, pid: u32, caller: &str, text: &str) -> String {
    let time = time::timestamp(at).strftime("%m%d %H:%M:%S%.6f");
    format!("{severity}{time} {pid:>7} {caller}] {text}")
}
