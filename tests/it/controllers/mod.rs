//! Tests of the controller manager against a standalone API server and in a whole cluster: the
//! objects, statuses and events it produces.

mod access;
mod accounts;
mod autoscalers;
mod batch;
mod budgets;
mod edited_workloads;
mod endpoints;
mod garbage_collector;
mod harness;
mod jobs;
mod metrics;
mod node_lifecycle;
mod nodes;
mod owners;
mod ownership;
mod quotas;
mod real_use;
mod refusals;
mod retries;
mod rollouts;
mod services;
mod under_rbac;
mod volumes;
mod workloads;
