package main

import (
	"bytes"
	"context"
	"errors"
	"io"

	"github.com/cockroachdb/pebble/v2"
	"github.com/tidwall/buntdb"
	"go.etcd.io/bbolt"
)

const bucket = "lists"

type boltStore struct{ *bbolt.DB }

func openBolt() (store, error) {
	db, err := bbolt.Open("store.db", 0o600, nil)
	if err != nil {
		return nil, err
	}
	return boltStore{db}, db.Update(func(tx *bbolt.Tx) error {
		_, err := tx.CreateBucketIfNotExists([]byte(bucket))
		return err
	})
}

func (s boltStore) get(key string) (value []byte, err error) {
	err = s.View(func(tx *bbolt.Tx) error {
		value = bytes.Clone(tx.Bucket([]byte(bucket)).Get([]byte(key)))
		return nil
	})
	return
}

func (s boltStore) commit(values map[string][]byte) error {
	return s.Update(func(tx *bbolt.Tx) (err error) {
		for key, value := range values {
			err = errors.Join(err, tx.Bucket([]byte(bucket)).Put([]byte(key), value))
		}
		return
	})
}

// maintain takes a backup.
func (s boltStore) maintain() error {
	return s.View(func(tx *bbolt.Tx) error {
		_, err := tx.WriteTo(io.Discard)
		return err
	})
}

type pebbleStore struct{ *pebble.DB }

func openPebble() (store, error) {
	db, err := pebble.Open("db", &pebble.Options{MemTableSize: 256 << 10})
	return pebbleStore{db}, err
}

func (s pebbleStore) get(key string) ([]byte, error) {
	value, closer, err := s.Get([]byte(key))
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	defer closer.Close()
	return bytes.Clone(value), nil
}

func (s pebbleStore) commit(values map[string][]byte) error {
	batch := s.NewBatch()
	defer batch.Close()
	for key, value := range values {
		batch.Set([]byte(key), value, nil)
	}
	return batch.Commit(pebble.Sync)
}

func (s pebbleStore) maintain() error {
	return s.Compact(context.Background(), []byte("a"), []byte("z"), false)
}

type buntStore struct{ *buntdb.DB }

func openBunt() (store, error) {
	db, err := buntdb.Open("store.db")
	if err != nil {
		return nil, err
	}
	return buntStore{db}, db.SetConfig(buntdb.Config{SyncPolicy: buntdb.Always, AutoShrinkDisabled: true})
}

func (s buntStore) get(key string) (value []byte, err error) {
	err = s.View(func(tx *buntdb.Tx) error {
		text, err := tx.Get(key)
		if errors.Is(err, buntdb.ErrNotFound) {
			return nil
		}
		value = []byte(text)
		return err
	})
	return
}

func (s buntStore) commit(values map[string][]byte) error {
	return s.Update(func(tx *buntdb.Tx) error {
		for key, value := range values {
			if _, _, err := tx.Set(key, string(value), nil); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s buntStore) maintain() error { return s.Shrink() }
