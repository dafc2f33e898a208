//! Conversion of folders of our own.
