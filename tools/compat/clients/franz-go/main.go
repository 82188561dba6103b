// Tests franz-go against a cluster: go run . <bootstrap servers>. It copies records in group transactions (kgo's
// GroupTransactSession), aborts every third one, and checks that each record is copied exactly once.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	input      = "franz-in"
	output     = "franz-out"
	fenced     = "franz-fenced"
	partitions = 3
	records    = 300
)

var servers = kgo.SeedBrokers(strings.Split(os.Args[1], ",")...)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 90*time.Second)
	defer cancel()
	for _, check := range []func(context.Context) error{create, writeInput, copyInTransactions, checkOutput, checkFencing} {
		if err := check(ctx); err != nil {
			log.Fatal(err)
		}
	}
}

func create(ctx context.Context) error {
	client, err := kgo.NewClient(servers)
	if err != nil {
		return err
	}
	defer client.Close()
	responses, err := kadm.NewClient(client).CreateTopics(ctx, partitions, 3, nil, input, output, fenced)
	if err != nil {
		return err
	}
	return responses.Error()
}

func writeInput(ctx context.Context) error {
	client, err := kgo.NewClient(servers, kgo.DefaultProduceTopic(input))
	if err != nil {
		return err
	}
	defer client.Close()
	for value := range records {
		if err := client.ProduceSync(ctx, kgo.StringRecord(strconv.Itoa(value))).FirstErr(); err != nil {
			return fmt.Errorf("write the input: %w", err)
		}
	}
	return nil
}

func copyInTransactions(ctx context.Context) error {
	session, err := kgo.NewGroupTransactSession(servers,
		kgo.DefaultProduceTopic(output),
		kgo.TransactionalID("franz-copy"),
		kgo.ConsumerGroup("franz-copy"),
		kgo.ConsumeTopics(input),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.RequireStableFetchOffsets(),
	)
	if err != nil {
		return err
	}
	defer session.Close()
	for copied, transactions := 0, 1; copied < records; transactions++ {
		fetches := session.Client().PollRecords(ctx, 20)
		if err := fetches.Err(); err != nil {
			return fmt.Errorf("read the input: %w", err)
		}
		if err := session.Begin(); err != nil {
			return fmt.Errorf("begin a transaction: %w", err)
		}
		fetches.EachRecord(func(record *kgo.Record) {
			session.Produce(ctx, kgo.SliceRecord(record.Value), nil)
		})
		committed, err := session.End(ctx, kgo.TransactionEndTry(transactions%3 != 0))
		if err != nil {
			return fmt.Errorf("end a transaction: %w", err)
		}
		if committed {
			copied += fetches.NumRecords()
		}
	}
	return nil
}

func checkOutput(ctx context.Context) error {
	values, err := readCommitted(ctx, output, records)
	if err != nil {
		return err
	}
	for value := range records {
		if count := values[strconv.Itoa(value)]; count != 1 {
			return fmt.Errorf("record %d was copied %d times", value, count)
		}
	}
	return nil
}

// Counts the occurrences of each value.
func readCommitted(ctx context.Context, topic string, wanted int) (map[string]int, error) {
	client, err := kgo.NewClient(servers, kgo.ConsumeTopics(topic), kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	if err != nil {
		return nil, err
	}
	defer client.Close()
	values := map[string]int{}
	for count := 0; count < wanted; {
		fetches := client.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			return nil, fmt.Errorf("read %s, of which %d records came: %w", topic, count, err)
		}
		fetches.EachRecord(func(record *kgo.Record) { values[string(record.Value)]++ })
		count += fetches.NumRecords()
	}
	return values, nil
}

// Another producer takes over the id, which aborts the first one's open transaction and fences it.
func checkFencing(ctx context.Context) error {
	var producers [2]*kgo.Client
	for index, value := range []string{"left open", "taken over"} {
		client, err := kgo.NewClient(servers, kgo.TransactionalID("franz-fenced"), kgo.DefaultProduceTopic(fenced))
		if err != nil {
			return err
		}
		defer client.Close()
		producers[index] = client
		if err := client.BeginTransaction(); err != nil {
			return err
		}
		if err := client.ProduceSync(ctx, kgo.StringRecord(value)).FirstErr(); err != nil {
			return fmt.Errorf("produce %q: %w", value, err)
		}
	}
	if err := producers[1].EndTransaction(ctx, kgo.TryCommit); err != nil {
		return fmt.Errorf("commit by the second producer: %w", err)
	}
	err := producers[0].EndTransaction(ctx, kgo.TryCommit)
	if !errors.Is(err, kerr.ProducerFenced) && !errors.Is(err, kerr.InvalidProducerEpoch) {
		return fmt.Errorf("the first producer was not fenced, but got: %v", err)
	}
	values, err := readCommitted(ctx, fenced, 1)
	if err != nil {
		return err
	}
	if values["taken over"] != 1 {
		return fmt.Errorf("expected the committed records, got %v", values)
	}
	return nil
}
