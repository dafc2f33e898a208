//! Schedules of CronJobs.
#![no_main]

use std::hint::black_box;

use podlab_model::cron::Schedule;

libfuzzer_sys::fuzz_target!(|text: &str| {
    if let Ok(schedule) = Schedule::parse(text) {
        black_box(schedule.is_due(59, 23, 31, 12, 6));
    }
});
