// Checks a history with Porcupine: go run . <history file> <timeout in seconds> <HTML file>. It prints Ok, Illegal, or
// Unknown after a timeout. For an illegal history, it writes a visualization of one illegal key to the HTML file. It
// exits at the end of its standard input, so that it does not outlive its parent.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

// operation is an Operation of ../history.ts.
type operation struct {
	Client           int
	Kind, Key        string
	Value, Expected  int64
	Result           *int64
	Index, Version   int64
	CallNs, ReturnNs int64
}

// state is the value of a key, with the index and the version of the last write that reported them.
type state struct{ value, index, version int64 }

// register models one key. Every operation returns the value before it. From one write to the next, the index
// rises and the version does not fall, even across a restore.
var register = porcupine.Model{
	Init: func() any { return state{} },
	Step: func(current, input, output any) (bool, any) {
		before, op := current.(state), input.(operation)
		after := before
		switch op.Kind {
		case "get":
		case "put":
			after.value = op.Value
		case "increment":
			after.value += op.Version
		case "compareAndSet":
			if before.value == op.Expected {
				after.value = op.Value
			}
		default:
			log.Fatalf("unknown operation %q", op.Kind)
		}
		if op.Kind != "get" && op.Result != nil {
			if op.Index <= before.index || op.Version < before.version {
				return false, before
			}
			after.index, after.version = op.Index, op.Version
		}
		return op.Result == nil || *op.Result == before.value, after
	},
	DescribeOperation: func(input, output any) string {
		op := input.(operation)
		result, _ := json.Marshal(op.Result)
		return fmt.Sprintf("%s(%s, value %d, expected %d) -> %s, index %d, version %d",
			op.Kind, op.Key, op.Value, op.Expected, result, op.Index, op.Version)
	},
}

func main() {
	go func() {
		io.Copy(io.Discard, os.Stdin)
		os.Exit(1)
	}()
	timeout, err := time.ParseDuration(os.Args[2] + "s")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(check(readByKey(os.Args[1]), time.Now().Add(timeout), os.Args[3]))
}

// check relies on locality: a history is linearizable if and only if the history of each key is.
func check(byKey map[string][]porcupine.Operation, deadline time.Time, htmlFile string) porcupine.CheckResult {
	for _, history := range byKey {
		// A timeout of 0 would mean none.
		result, info := porcupine.CheckOperationsVerbose(register, history, max(time.Until(deadline), 1))
		if result == porcupine.Illegal {
			if err := porcupine.VisualizePath(register, info, htmlFile); err != nil {
				log.Fatal(err)
			}
		}
		if result != porcupine.Ok {
			return result
		}
	}
	return porcupine.Ok
}

func readByKey(file string) map[string][]porcupine.Operation {
	data, err := os.ReadFile(file)
	if err != nil {
		log.Fatal(err)
	}
	var operations []operation
	if err := json.Unmarshal(data, &operations); err != nil {
		log.Fatal(err)
	}
	byKey := map[string][]porcupine.Operation{}
	for _, op := range operations {
		byKey[op.Key] = append(byKey[op.Key], porcupine.Operation{
			ClientId: op.Client, Input: op, Call: op.CallNs, Output: op.Result, Return: op.ReturnNs,
		})
	}
	return byKey
}
