//! An npm package with each binary, and a main package that has those as optional dependencies.

use std::fs::File;
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::{Duration, Instant};

use serde_json::json;

use super::{Part, Rehearsal, Release, refuses};
use crate::dist::at;
use crate::lint::Tools;
use crate::packages::archive::{Entry, names_in, put};
use crate::packages::job::{Job, read};
use crate::packages::node::{self, npm};
use crate::packages::platform::PLATFORMS;
use crate::packages::{Run as _, VERSION};

pub(super) const PART: Part = Part {
    name: "node",
    needs: &["npm --version"],
    pack,
    rehearsal: Some(Rehearsal { tool: verdaccio, run: rehearse }),
};

/// Later versions need Node.js 22.
const VERDACCIO: &str = "verdaccio@6.8.0";

/// Pretends to be on the platform in its arguments, and prints the binary that the package would start.
const FIND: &str = "const [platform, arch] = process.argv.slice(1);
Object.defineProperties(process, { platform: { value: platform }, arch: { value: arch } });
const found = require('./node_modules/bellwether/dist/binary.js').findBinary();
if (found) console.log(found); else require('bellwether').start();";

fn pack(job: &Job, release: &Release, folder: &Path) -> Result<(), String> {
    let name = release.address.npm_package();
    let file = |name: &str| folder.join(format!("{}-{VERSION}.tgz", name[1..].replace('/', "-")));
    let readme = |contents: &str| Entry::new("package/README.md", release.readme(contents));
    let (mut main, mut entries) = node::compile(job)?;
    main.as_object_mut().and_then(|manifest| manifest.remove("private"));
    main["name"] = json!(name);
    main["repository"] = json!({"type": "git", "url": format!("git+{}.git", release.address.url())});
    main["publishConfig"] = json!({"access": "public"});
    for binary in &release.binaries {
        let own = format!("{name}-{}", binary.platform.node.join("-"));
        let description = format!("The binary of {name} for {}", binary.platform.name);
        // Yarn must not keep this package in a zip file, where nothing can run.
        let mut manifest = json!({"name": own, "description": description, "preferUnplugged": true});
        for key in ["version", "license", "repository", "publishConfig"] {
            manifest[key] = main[key].clone();
        }
        node::restrict(&mut manifest, binary.platform);
        node::pack(job, &manifest, vec![readme(&format!("{description}.")), binary.entry("package/bin")], &file(&own))?;
        main["optionalDependencies"][own] = json!(VERSION);
    }
    entries.push(readme(&format!("Install it with `npm install --save-dev bellwether@npm:{name}`.")));
    node::pack(job, &main, entries, &file(&name))
}

fn verdaccio(tools: &Tools) -> Result<PathBuf, String> {
    let folder = tools.install("verdaccio", VERDACCIO, |folder| {
        let install = format!("install --prefix . --ignore-scripts --no-audit --no-fund --loglevel=error {VERDACCIO}");
        tools.command(folder, if cfg!(windows) { "npm.cmd" } else { "npm" }, &install).run()
    })?;
    Ok(folder.join("node_modules/verdaccio/bin/verdaccio"))
}

fn rehearse(job: &Job, release: &Release, folder: &Path, verdaccio: &Path) -> Result<(), String> {
    let registry = Registry::start(job, verdaccio)?;
    let name = release.address.npm_package();
    let local = |arguments: &str| {
        // Options outrank the user's settings, which may send this scope to a real registry.
        let (address, scope) = (&registry.address, name.trim_end_matches("/bellwether"));
        let mut npm = npm(job, &format!("{arguments} --registry=http://{address} --{scope}:registry=http://{address}"));
        npm.args([&format!("--//{address}/:_authToken=none"), "--noproxy=127.0.0.1", "--no-update-notifier"]);
        npm.arg("--cache").arg(job.folder.join("npm-cache"));
        npm
    };
    for file in names_in(folder)? {
        local("publish --no-provenance").arg(folder.join(file)).run()?;
    }

    let install = format!("install --save-dev bellwether@npm:{name}");
    node::stage_user(job)?;
    npm(job, "ci --ignore-scripts").run()?;
    local(&install).run()?;
    job.using(job.command("node", "--test example.test.mjs command.test.mjs")).run()?;

    // Returns the command that finds the binary in a new project.
    let on = |[os, cpu]: [&str; 2], options: &str| -> Result<(PathBuf, Command), String> {
        let project = job.folder.join(format!("{os}-{cpu}{options}"));
        put(&project.join("package.json"), "{}")?;
        local(&format!("{install} --os={os} --cpu={cpu} {options}")).current_dir(&project).run()?;
        let mut find = job.command("node", "-e");
        find.args([FIND, os, cpu]).current_dir(&project);
        Ok((project, find))
    };
    for platform in PLATFORMS {
        let (project, mut find) = on(platform.node, "")?;
        let Some(binary) = release.binary(platform) else {
            refuses(&mut find, &format!("no binary for {}", platform.node.join("-")))?;
            continue;
        };
        binary.compare(Path::new(find.printed()?.trim()))?;
        let installed = names_in(&project.join("node_modules").join(name.trim_end_matches("/bellwether")))?;
        if installed.len() != 1 {
            return Err(format!("for {}, npm installed {installed:?}", platform.name));
        }
    }
    refuses(&mut on(["freebsd", "x64"], "")?.1, "no binary for freebsd-x64")?;
    refuses(&mut on(release.own()?.platform.node, "--omit=optional")?.1, "install again with optional dependencies")
}

/// A registry on loopback that knows no other registry. Dropping it stops it.
struct Registry {
    address: String,
    process: Child,
}

impl Registry {
    fn start(job: &Job, verdaccio: &Path) -> Result<Registry, String> {
        let free = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
        let address = free.map_err(|e| format!("cannot find a free port: {e}"))?.to_string();
        let (settings, log) = (job.folder.join("verdaccio/config.yaml"), job.folder.join("verdaccio/log"));
        let open = json!({"**": {"access": "$all", "publish": "$all"}});
        let web = json!({"enable": false});
        let text = json!({"storage": "storage", "max_body_size": "200mb", "uplinks": {}, "packages": open, "web": web});
        put(&settings, text.to_string())?;
        let output = File::create(&log).map_err(at(&log))?;
        let mut node = job.command("node", "");
        node.arg(verdaccio).args(["--listen", &address, "--config"]).arg(settings);
        node.stderr(output.try_clone().map_err(at(&log))?).stdout(output);
        let mut registry = Registry { address, process: node.spawn().map_err(at(verdaccio))? };
        let began = Instant::now();
        while TcpStream::connect(&registry.address).is_err() {
            if !matches!(registry.process.try_wait(), Ok(None)) || began.elapsed() > Duration::from_secs(300) {
                return Err(format!("verdaccio did not start:\n{}", read(&log)?));
            }
            std::thread::sleep(Duration::from_millis(50));
        }
        Ok(registry)
    }
}

impl Drop for Registry {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.process.kill().and_then(|()| self.process.wait());
    }
}
