//! The JSON and YAML parsers: valid constructs, invalid lines and truncated input.

mod constructs;
mod json;
mod support;
mod truncated;
mod yaml;
