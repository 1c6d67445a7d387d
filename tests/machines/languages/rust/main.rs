use serde_json::{json, Value};
use std::collections::{hash_map::RandomState, HashSet};
use std::hash::BuildHasher;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::{sleep, timeout};

const PERIOD: Duration = Duration::from_millis(200);

async fn hear(message: Value, values: Arc<Mutex<HashSet<u64>>>) {
    let send = |to: &Value, body| println!("{}", json!({"src": message["dest"], "dest": to, "body": body}));
    let all = || Vec::from_iter(values.lock().unwrap().iter().copied());
    let body = &message["body"];
    let heard = body["messages"].as_array().into_iter().flatten().chain([&body["message"]]);
    values.lock().unwrap().extend(heard.filter_map(Value::as_u64));
    match body["type"].as_str().unwrap() {
        "gossip" => {}
        "read" => send(&message["src"], json!({"type": "read_ok", "in_reply_to": body["msg_id"], "messages": all()})),
        other => send(&message["src"], json!({"type": format!("{other}_ok"), "in_reply_to": body["msg_id"]})),
    }
    while let Some(others) = body["node_ids"].as_array() {
        sleep(PERIOD).await;
        others.iter().for_each(|other| send(other, json!({"type": "gossip", "messages": all()})));
    }
}

async fn be_node() -> std::io::Result<()> {
    let values = Arc::default();
    let mut lines = BufReader::new(tokio::io::stdin()).lines();
    while let Some(line) = lines.next_line().await? {
        tokio::spawn(hear(serde_json::from_str(&line)?, Arc::clone(&values)));
    }
    Ok(())
}

async fn ask(name: &str) -> std::io::Result<()> {
    let question = RandomState::new().hash_one(name);
    let mut stream = TcpStream::connect((name, 7000)).await?;
    stream.write_u64(question).await?;
    if stream.read_u64().await? == question {
        println!("heard {name}");
    }
    Ok(())
}

async fn be_peer(names: String) -> std::io::Result<()> {
    let listener = TcpListener::bind("0.0.0.0:7000").await?;
    for name in names.split(',').map(String::from) {
        tokio::spawn(async move {
            loop {
                sleep(PERIOD).await;
                let _ = timeout(Duration::from_millis(500), ask(&name)).await;
            }
        });
    }
    loop {
        let (mut reader, mut writer) = listener.accept().await?.0.into_split();
        tokio::spawn(async move { tokio::io::copy(&mut reader, &mut writer).await });
    }
}

fn main() -> std::io::Result<()> {
    let runtime = tokio::runtime::Runtime::new()?;
    match std::env::args().nth(1) {
        None => runtime.block_on(be_node()),
        Some(names) => runtime.block_on(be_peer(names)),
    }
}
