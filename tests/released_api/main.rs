//! A program that uses all that podlab 0.3 (dd9b91ed) exported, and so has to compile for ever:
//! `cargo check --test released_api`.
//!
//! It imports every name, builds every struct and variant from its fields, matches every enum,
//! calls every function with its released signature, implements every trait, and asks for every
//! trait that a type had. So a new field, a new variant or a changed signature is a compile error
//! here, as it would be for a user. Mend the library then, and not this program;
//! `docs/contributing/library.md` says how.
//!
//! `generate.py` has written the modules. Only the paths in `unnamed` are podlab's own and may be
//! edited: it has the types that released functions return, but that `podlab::` has no name for.
#![allow(deprecated, non_snake_case, unused, reason = "it only has to compile")]

// These modules pass on all types of a module of `k8s-openapi`, so one stands for each.
use podlab::model::{
    admissionregistration::ValidatingWebhook as _, apiextensions::CustomResourceDefinition as _,
    apiregistration::APIService as _, apps::Deployment as _, authentication::TokenReview as _,
    authorization::SubjectAccessReview as _, autoscaling::HorizontalPodAutoscaler as _,
    batch::Job as _, certificates::CertificateSigningRequest as _, coordination::Lease as _,
    core::Pod as _, discovery::EndpointSlice as _, flowcontrol::FlowSchema as _,
    metav1::ObjectMeta as _, networking::Ingress as _, node_api::RuntimeClass as _,
    policy::PodDisruptionBudget as _, rbac::Role as _, resource::DeviceClass as _,
    scheduling::PriorityClass as _, storage::StorageClass as _,
};

/// Compiles if a type has all these traits.
macro_rules! implements {
    ($type:ty: $($bounds:tt)+) => {{
        fn check<Checked: ?Sized + $($bounds)+>() {}
        check::<$type>()
    }};
}

/// A value of a type that has no path.
fn any<T>() -> T {
    unreachable!("nothing here is run")
}

#[rustfmt::skip]
mod apiserver;
#[rustfmt::skip]
mod class_server;
#[rustfmt::skip]
mod classroom;
#[rustfmt::skip]
mod cli;
#[rustfmt::skip]
mod client;
#[rustfmt::skip]
mod cluster;
#[rustfmt::skip]
mod controllers;
#[rustfmt::skip]
mod engine;
#[rustfmt::skip]
mod etcd;
#[rustfmt::skip]
mod kubectl;
#[rustfmt::skip]
mod kubelet;
#[rustfmt::skip]
mod machine;
#[rustfmt::skip]
mod model;
#[rustfmt::skip]
mod monitoring;
#[rustfmt::skip]
mod network;
#[rustfmt::skip]
mod printers;
#[rustfmt::skip]
mod scenario;
#[rustfmt::skip]
mod scheduler;
#[rustfmt::skip]
mod session;
#[rustfmt::skip]
mod storage;
#[rustfmt::skip]
mod tui;
#[rustfmt::skip]
mod unnamed;
#[rustfmt::skip]
mod wire;
