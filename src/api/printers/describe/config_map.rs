//! `kubectl describe` for ConfigMaps.

use podlab_model::core::ConfigMap;

use super::writer::DescribeWriter;

pub(super) fn describe(text: &mut DescribeWriter, map: &ConfigMap) {
    text.header(&map.metadata);
    text.line(0, "\nData\n====");
    for (key, value) in map.data.iter().flatten() {
        text.line(0, format_args!("{key}:\n----\n{value}\n"));
    }

    text.line(0, "\nBinaryData\n====");
    for (key, value) in map.binary_data.iter().flatten() {
        text.line(0, format_args!("{key}: {} bytes", value.0.len()));
    }
    text.line(0, "");
}
