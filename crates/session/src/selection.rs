//! Which files of a folder or an archive are read. Source code and documentation mention errors without reporting any, and the files of a
//! chart or an overlay are not yet objects. kubectl output is read wherever it is, except among the samples of a repository.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::strings::folders_of;
use porthole_model::observations::Renderer;

use crate::kustomize::{Kustomization, Roots};
use crate::preview::{Output, begins_like_output, declares_objects, is_list};
use crate::text::Role;

const SOURCE_CODE: &str = "bash bat bazel bzl c cc cjs cpp cs css cue dart ex exs go gotmpl gradle groovy h hcl j2 java js jsonnet jsx kt kts \
    less libsonnet lock lua mjs mod php pl proto ps1 py rb rego rs sass scala scss sh sql sum swift tf tfvars tmpl toml tpl ts tsx vue";
const DOCUMENTS: &str = "adoc htm html ipynb markdown md mdx rst svg";
/// Files that only the folder of a software project has.
const REPOSITORY_FILES: &str = ".github Cargo.toml Dockerfile LICENSE Makefile go.mod package.json pom.xml pyproject.toml";
const SAMPLE_FOLDERS: &str = "docs testdata fixtures";
/// A folder with one of these has a folder for each namespace, which may have any name.
const BUNDLE_ENTRIES: &str = "kube-system nodes.json nodes.yaml";
const MANIFESTS: &str = "yaml yml json";

/// Why a file is not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Skip {
    SourceCode,
    Document,
    Hidden,
    /// It belongs to a chart or an overlay.
    Unrendered,
    /// It is in a repository, and declares no object.
    NoManifest,
    /// It is among the documents or test data of a repository, and declares no object.
    Sample,
}

/// What to do with a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Choice {
    Read(Role),
    /// Skip it, unless [`is_wanted`] finds a reason in its first bytes.
    Preview(Skip),
    Skip(Skip),
}

/// What the paths of all files show about their folders.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Selection {
    unrendered: BTreeSet<String>,
    kustomizations: BTreeMap<String, Kustomization>,
    roots: Roots,
    repositories: BTreeSet<String>,
    bundles: BTreeSet<String>,
    /// Without other files, documents and hidden files are what the user wants to have read.
    has_other_files: bool,
}

impl Selection {
    pub(super) fn learn(&mut self, path: &str) {
        self.has_other_files |= !is_hidden(path) && !has_extension(path, DOCUMENTS);
        let Some((folder, name)) = path.rsplit_once('/') else { return };
        for (parent, entry) in steps_of(path).chain([(folder, name)]) {
            if is_listed(BUNDLE_ENTRIES, entry) && !self.bundles.contains(parent) {
                self.bundles.insert(parent.to_owned());
            }
        }
        if is_listed(REPOSITORY_FILES, name) {
            self.repositories.insert(folder.to_owned());
        } else if renderer(path).is_some() && !is_hidden(path) {
            self.unrendered.insert(folder.to_owned());
        }
    }

    pub(super) fn learn_kustomization(&mut self, path: &str, head: &[u8]) {
        if let Some((folder, _)) = path.rsplit_once('/') {
            self.kustomizations.insert(folder.to_owned(), Kustomization::parse(folder, head));
        }
    }

    /// Follows the Kustomizations, once the paths of all files are known.
    pub(super) fn find_roots(&mut self, files: &BTreeSet<&str>) {
        self.roots = Roots::find(&self.kustomizations, files);
        self.repositories.extend(self.roots.followed.iter().cloned());
    }

    /// `path` begins with the name of the folder or archive. Of a shared file, the sender has already chosen the texts.
    pub(super) fn choose(&self, path: &str, is_shared: bool) -> Choice {
        let is_followed = |folder: &str| self.roots.followed.contains(folder);
        if !is_shared && self.has_other_files && is_hidden(path) {
            Choice::Skip(Skip::Hidden)
        } else if let Some(renderer) = renderer(path) {
            let is_followed = renderer == Renderer::Kustomize && path.rsplit_once('/').is_some_and(|(folder, _)| is_followed(folder));
            Choice::Read(if is_followed { Role::Kustomization } else { Role::Unrendered })
        } else if let Some(placements) = self.roots.placements.get(path) {
            Choice::Read(Role::Resource(placements.clone()))
        } else if is_shared {
            Choice::Read(Role::Text)
        } else if has_extension(path, SOURCE_CODE) {
            Choice::Skip(Skip::SourceCode)
        } else if self.has_other_files && has_extension(path, DOCUMENTS) {
            Choice::Skip(Skip::Document)
        } else if folders_of(path).any(|folder| self.unrendered.contains(folder) && !is_followed(folder)) {
            if self.is_sample(path) { Choice::Skip(Skip::Sample) } else { Choice::Preview(Skip::Unrendered) }
        } else if folders_of(path).any(|folder| self.repositories.contains(folder)) {
            Choice::Preview(if self.is_sample(path) { Skip::Sample } else { Skip::NoManifest })
        } else {
            Choice::Read(Role::Text)
        }
    }

    /// The folders and archives that hold a repository, a chart or an overlay.
    pub(super) fn projects(&self) -> impl Iterator<Item = &str> {
        self.repositories.iter().chain(&self.unrendered).filter_map(|folder| folder.split('/').next())
    }

    fn is_sample(&self, path: &str) -> bool {
        let is_project = |folder: &str| self.repositories.contains(folder) || self.unrendered.contains(folder);
        let mut is_sample = false;
        for (parent, name) in steps_of(path).skip_while(|(parent, _)| !is_project(parent)) {
            if name.trim_start_matches('_') == "artifacts" {
                return false;
            }
            let is_namespace = parent.ends_with("/namespaces") || self.bundles.contains(parent) && !is_project(parent);
            is_sample |= is_listed(SAMPLE_FOLDERS, name) && !is_namespace;
        }
        is_sample
    }
}

/// The name of each folder on a path below the first, with its parent.
fn steps_of(path: &str) -> impl Iterator<Item = (&str, &str)> {
    folders_of(path).filter_map(|folder| folder.rsplit_once('/'))
}

/// The program that renders the folder of this file, if the file is its entry point.
pub(super) fn renderer(path: &str) -> Option<Renderer> {
    match path.rsplit_once('/')?.1 {
        "Chart.yaml" => Some(Renderer::Helm),
        "kustomization.yaml" | "kustomization.yml" | "Kustomization" => Some(Renderer::Kustomize),
        _ => None,
    }
}

/// Whether the first bytes of a file overrule the reason to skip it.
pub(super) fn is_wanted(skip: Skip, path: &str, head: &[u8]) -> bool {
    let is_manifest = matches!(skip, Skip::NoManifest | Skip::Sample) && has_extension(path, MANIFESTS) && declares_objects(head);
    let is_template = skip == Skip::Unrendered && path.contains("/templates/");
    // In YAML, `error: …` is a setting.
    let weakest = if has_extension(path, "yaml yml") { Output::Structured } else { Output::Sentence };
    is_manifest || skip != Skip::Sample && !is_template && (is_list(head) || begins_like_output(head, weakest))
}

/// How many files were skipped, and why.
pub(super) fn summary(skipped: impl Iterator<Item = (Skip, usize)>) -> Phrase {
    let part = |(skip, n): (Skip, usize)| match skip {
        Skip::SourceCode => phrase!("{n} ‹file|files› of source code", "{n} 个源代码文件", n = n),
        Skip::Document => phrase!("{n} ‹document|documents›", "{n} 个文档", n = n),
        Skip::Hidden => phrase!("{n} hidden ‹file or folder|files or folders›", "{n} 个隐藏文件或文件夹", n = n),
        Skip::Unrendered => phrase!("{n} ‹file|files› of charts or overlays", "{n} 个 Chart 或 overlay 中的文件", n = n),
        Skip::Sample => phrase!("{n} ‹file|files› of samples or test data", "{n} 个示例或测试数据文件", n = n),
        Skip::NoManifest => phrase!("{n} ‹file|files› without manifests", "{n} 个不含清单的文件", n = n),
    };
    let (en, zh): (Vec<String>, Vec<String>) = skipped.map(part).map(|it| (it.en, it.zh)).unzip();
    Phrase {
        en: format!("Skipped {}. To read a file anyway, open it by itself.", en.join(", ")),
        zh: format!("已跳过 {}。如需读取其中某个文件，请单独打开它。", zh.join("、")),
    }
}

/// The user chose the first part of the path, so it may be hidden.
fn is_hidden(path: &str) -> bool {
    path.split('/').skip(1).any(|it| it.starts_with('.') || it == "node_modules")
}

fn has_extension(path: &str, extensions: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, extension)| is_listed(extensions, extension))
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split_ascii_whitespace().any(|it| it == word)
}
