//! Tests of the guests on a machine, through the calls of the container runtime.

mod administration;
mod bash;
mod bench;
mod data_servers;
mod images;
mod job_control;
mod jobs;
mod jq;
mod judged;
mod openssl;
mod postgres;
mod readline;
mod recorded_tools;
mod redis;
mod registry;
mod runtime;
mod screens;
mod sessions;
mod shell;
mod tools;
