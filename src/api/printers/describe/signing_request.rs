//! `kubectl describe` for CertificateSigningRequests.

use podlab_model::Meta;
use podlab_model::age::human_seconds;
use podlab_model::certificates::CertificateSigningRequest;
use podlab_x509::{Attribute, GeneralName, Name, Request};

use super::writer::DescribeWriter;
use crate::date;
use crate::field::{OptionalField, labels_text};
use crate::table::certificate_state;

/// The parts of a subject that can have several values: their titles, and their types in OpenSSL.
const SUBJECT_LISTS: [(&str, &str); 7] = [
    ("Organization", "O"),
    ("Organizational Unit", "OU"),
    ("Country", "C"),
    ("Locality", "L"),
    ("Province", "ST"),
    ("StreetAddress", "street"),
    ("PostalCode", "postalCode"),
];

pub(super) fn describe(text: &mut DescribeWriter, request: &CertificateSigningRequest) {
    let CertificateSigningRequest { metadata, spec, .. } = request;
    text.field(0, "Name", metadata.name());
    text.field(0, "Labels", labels_text(metadata.labels.as_ref()));
    text.field(0, "Annotations", labels_text(metadata.annotations.as_ref()));
    text.field(0, "CreationTimestamp", date::rfc1123(metadata.creation_timestamp.as_ref()));

    text.field(0, "Requesting User", spec.username.or_empty());
    text.optional(0, "Signer", Some(spec.signer_name.as_str()));
    let duration = spec.expiration_seconds.map(|seconds| human_seconds(seconds.into()));
    text.if_set(0, "Requested Duration", duration);
    text.field(0, "Status", certificate_state(request));

    // The API server stores no request that cannot be parsed.
    if let Some(parsed) = Request::from_pem(&spec.request.0) {
        write_subject(text, &parsed.subject);
        write_alternative_names(text, parsed.alternative_names());
    }
}

fn write_subject(text: &mut DescribeWriter, subject: &Name) {
    let values = |type_: &str| -> Vec<String> {
        let all = subject.0.iter().flatten();
        all.filter(|attribute| attribute.type_name() == type_).map(Attribute::text).collect()
    };

    text.line(0, "Subject:");
    write_list(text, "Common Name", &[subject.common_name()]);
    write_list(text, "Serial Number", &[values("serialNumber").pop().unwrap_or_default()]);
    for (title, type_) in SUBJECT_LISTS {
        write_list(text, title, &values(type_));
    }
}

fn write_alternative_names(text: &mut DescribeWriter, names: &[GeneralName]) {
    let [mut hosts, mut emails, mut uris, mut addresses] = [const { Vec::new() }; 4];
    for name in names {
        match name {
            GeneralName::Dns(host) => hosts.push(host.clone()),
            GeneralName::Email(email) => emails.push(email.clone()),
            GeneralName::Uri(uri) => uris.push(uri.clone()),
            GeneralName::Ip(address) => addresses.push(address.to_string()),
            GeneralName::Directory(_) | GeneralName::Other(_) => {}
        }
    }

    let lists = [
        ("DNS Names", hosts),
        ("Email Addresses", emails),
        ("URIs", uris),
        ("IP Addresses", addresses),
    ];
    if lists.iter().any(|(_, values)| !values.is_empty()) {
        text.line(0, "Subject Alternative Names:");
    }
    for (title, values) in &lists {
        write_list(text, title, values);
    }
}

/// The lines are indented by an empty cell, so they follow the width of the first column.
fn write_list(text: &mut DescribeWriter, title: &str, values: &[String]) {
    if !values.is_empty() {
        text.line(0, format_args!("\t{title}:\t{}", values.join("\n\t\t")));
    }
}
