//! Which files of a folder or an archive are read. Source code and documentation mention errors without reporting any, and the files of a
//! chart or an overlay are not yet objects.

use std::collections::BTreeSet;

use memchr::memmem;

use crate::base::i18n::Phrase;
use crate::base::strings::folders_of;
use crate::model::provenance::Renderer;
use crate::phrase;

const SOURCE_CODE: &str = "bash bat bazel bzl c cc cjs cpp cs css cue dart ex exs go gotmpl gradle groovy h hcl j2 java js jsonnet jsx kt kts \
    less libsonnet lock lua mjs mod php pl proto ps1 py rb rego rs sass scala scss sh sql sum swift tf tfvars tmpl toml tpl ts tsx vue";
const DOCUMENTS: &str = "adoc htm html ipynb markdown md mdx rst svg";
/// Files that only the folder of a software project has.
const REPOSITORY_FILES: &str = ".github Cargo.toml Dockerfile LICENSE Makefile go.mod package.json pom.xml pyproject.toml";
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
}

/// What to do with a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Choice {
    Read,
    /// Read it if [`declares_objects`].
    ReadManifest,
    /// It marks its folder as a chart or an overlay.
    Note(Renderer),
    Skip(Skip),
}

/// What the paths of all files show about their folders.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Selection {
    unrendered: BTreeSet<String>,
    repositories: BTreeSet<String>,
    /// Without other files, documents and hidden files are what the user wants to have read.
    has_other_files: bool,
}

impl Selection {
    pub(super) fn learn(&mut self, path: &str) {
        self.has_other_files |= !is_hidden(path) && !has_extension(path, DOCUMENTS);
        let Some((folder, name)) = path.rsplit_once('/') else { return };
        if is_listed(REPOSITORY_FILES, name) {
            self.repositories.insert(folder.to_owned());
        } else if renderer(path).is_some() && !is_hidden(path) {
            self.unrendered.insert(folder.to_owned());
        }
    }

    /// `path` begins with the name of the folder or archive.
    pub(super) fn choose(&self, path: &str) -> Choice {
        let is_below = |folders: &BTreeSet<String>| folders_of(path).any(|it| folders.contains(it));
        let skip = match renderer(path) {
            _ if self.has_other_files && is_hidden(path) => Skip::Hidden,
            Some(renderer) => return Choice::Note(renderer),
            _ if has_extension(path, SOURCE_CODE) => Skip::SourceCode,
            _ if self.has_other_files && has_extension(path, DOCUMENTS) => Skip::Document,
            _ if is_below(&self.unrendered) => Skip::Unrendered,
            _ if !is_below(&self.repositories) => return Choice::Read,
            _ if has_extension(path, MANIFESTS) => return Choice::ReadManifest,
            _ => Skip::NoManifest,
        };
        Choice::Skip(skip)
    }
}

/// The program that renders the folder of this file, if the file is its entry point.
pub(super) fn renderer(path: &str) -> Option<Renderer> {
    match path.rsplit_once('/')?.1 {
        "Chart.yaml" => Some(Renderer::Helm),
        "kustomization.yaml" | "kustomization.yml" | "Kustomization" => Some(Renderer::Kustomize),
        _ => None,
    }
}

/// Whether the beginning of a file has the fields of a Kubernetes object at its top level.
pub(super) fn declares_objects(head: &[u8]) -> bool {
    let lines = || head.strip_prefix("\u{feff}".as_bytes()).unwrap_or(head).split(|byte| *byte == b'\n');
    let has_field = |name: &str| {
        let in_json = [format!("\"{name}\": \""), format!("\"{name}\":\"")];
        lines().any(|line| line.strip_prefix(name.as_bytes()).is_some_and(|rest| rest.starts_with(b":")))
            || head.starts_with(b"{") && in_json.iter().any(|it| memmem::find(head, it.as_bytes()).is_some())
    };
    has_field("apiVersion") && has_field("kind")
}

/// How many files were skipped, and why.
pub(super) fn summary(skipped: impl Iterator<Item = (Skip, usize)>) -> Phrase {
    let part = |(skip, n): (Skip, usize)| match skip {
        Skip::SourceCode => phrase!("{n} ‹file|files› of source code", "{n} 个源代码文件", n = n),
        Skip::Document => phrase!("{n} ‹document|documents›", "{n} 个文档", n = n),
        Skip::Hidden => phrase!("{n} hidden ‹file or folder|files or folders›", "{n} 个隐藏文件或文件夹", n = n),
        Skip::Unrendered => phrase!("{n} ‹file|files› of charts or overlays", "{n} 个 Chart 或 overlay 中的文件", n = n),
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
