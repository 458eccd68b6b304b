//! The texts of the YAML files beside the rules and stages, as `build.rs` compiles them. `rules/crashloop.yaml` is `rules_crashloop`.
#![expect(non_camel_case_types, reason = "a text has the name of its YAML key, so one search finds both")]

include!(concat!(env!("OUT_DIR"), "/texts.rs"));
