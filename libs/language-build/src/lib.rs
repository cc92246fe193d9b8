//! Checks the Fluent files in a crate's folder `locales`, and lists their messages for the compiler.
//!
//! The build fails if a file does not parse, if an id is defined twice, or if a translation has a message or a variable that
//! English lacks. A test finds messages that are not translated, so that a new language can grow file by file.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::{env, fs};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use fluent_syntax::parser;

/// The variables of each message, by the message's id.
type VariablesByMessageId = BTreeMap<String, BTreeSet<String>>;

/// Checks every translation against English, and writes the files that `include_catalogue!` of `tongguan-language` reads.
#[expect(
    clippy::print_stdout,
    reason = "cargo reads the output of a build script"
)]
pub fn compile_locales() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=locales");
    let locales = Path::new("locales");
    let output = PathBuf::from(env::var_os("OUT_DIR").ok_or("no OUT_DIR")?);

    let english = read_messages(&locales.join("en"))?;
    let mut sources = Vec::new();
    for folder in list_folder(locales)? {
        check_translation(&folder, &english)?;

        let code = folder.file_name().unwrap_or_default().to_string_lossy();
        sources.push((code.into_owned(), join_files(&folder)?));
    }
    fs::write(output.join("sources.rs"), format!("&{sources:?}"))?;

    let mut table = String::from("&[\n");
    for (id, variables) in &english {
        writeln!(table, "({id:?}, &{:?}),", Vec::from_iter(variables))?;
    }
    table.push(']');
    fs::write(output.join("messages.rs"), table)?;

    Ok(())
}

/// Fails if one of these languages lacks a message whose id begins with `prefix`.
pub fn require_translations(prefix: &str, languages: &[&str]) -> Result<(), Box<dyn Error>> {
    let locales = Path::new("locales");
    let english = read_messages(&locales.join("en"))?;

    for language in languages {
        let translated = read_messages(&locales.join(language))?;
        let missing: Vec<&str> = english
            .keys()
            .map(String::as_str)
            .filter(|id| id.starts_with(prefix) && !translated.contains_key(*id))
            .collect();
        if !missing.is_empty() {
            return Err(format!("locales/{language} lacks {}", missing.join(", ")).into());
        }
    }
    Ok(())
}

fn list_folder(folder: &Path) -> Result<Vec<PathBuf>, Box<dyn Error>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder)? {
        paths.push(entry?.path());
    }
    paths.sort();
    Ok(paths)
}

fn join_files(folder: &Path) -> Result<String, Box<dyn Error>> {
    let mut source = String::new();
    for file in list_folder(folder)? {
        source += &fs::read_to_string(file)?;
        source.push('\n');
    }
    Ok(source)
}

/// Parses the Fluent files of one language, and returns the variables of each message.
fn read_messages(folder: &Path) -> Result<VariablesByMessageId, Box<dyn Error>> {
    let mut messages = VariablesByMessageId::new();

    for file in list_folder(folder)? {
        let source = fs::read_to_string(&file)?;
        let resource = parser::parse(source.as_str()).map_err(|(_, errors)| {
            let error = &errors[0];
            let line = source
                .bytes()
                .take(error.pos.start)
                .filter(|byte| *byte == b'\n');
            format!("{}:{}: {error}", file.display(), line.count() + 1)
        })?;

        for entry in resource.body {
            let Entry::Message(message) = entry else {
                continue;
            };
            let id = message.id.name;
            let Some(pattern) = &message.value else {
                return Err(format!("{}: {id} has no text", file.display()).into());
            };

            let mut variables = BTreeSet::new();
            collect_pattern_variables(pattern, &mut variables);
            if messages.insert(id.to_owned(), variables).is_some() {
                return Err(format!("{}: {id} is defined twice", file.display()).into());
            }
        }
    }

    Ok(messages)
}

/// Fails if a language has a message or a variable that English lacks.
fn check_translation(folder: &Path, english: &VariablesByMessageId) -> Result<(), Box<dyn Error>> {
    let mut faults = Vec::new();

    for (id, variables) in read_messages(folder)? {
        match english.get(&id) {
            None => faults.push(format!("{id} has no English text")),
            Some(known) => faults.extend(
                variables
                    .difference(known)
                    .map(|variable| format!("{id} uses ${variable}, which the English text lacks")),
            ),
        }
    }

    if faults.is_empty() {
        Ok(())
    } else {
        Err(format!("{}: {}", folder.display(), faults.join("; ")).into())
    }
}

fn collect_pattern_variables(pattern: &Pattern<&str>, variables: &mut BTreeSet<String>) {
    for element in &pattern.elements {
        if let PatternElement::Placeable { expression } = element {
            collect_expression_variables(expression, variables);
        }
    }
}

/// Adds the variables that a Fluent expression uses, also inside the variants of a selector.
fn collect_expression_variables(expression: &Expression<&str>, variables: &mut BTreeSet<String>) {
    let (Expression::Inline(inline)
    | Expression::Select {
        selector: inline, ..
    }) = expression;
    if let InlineExpression::VariableReference { id } = inline {
        variables.insert(id.name.to_owned());
    }

    if let Expression::Select { variants, .. } = expression {
        for variant in variants {
            collect_pattern_variables(&variant.value, variables);
        }
    }
}
