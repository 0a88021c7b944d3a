// SPDX-License-Identifier: MIT

package main

import (
	"encoding/json"
	"fmt"
	"io/ioutil"
	"os"
	"path/filepath"
	"regexp"
)

// An overlay has the text that Go compiles in place of a file, by that file's path. No file is ever changed.
type overlay map[string]string

type overlayFile struct{ Replace map[string]string }

func readOverlay(path string) overlay {
	files := overlay{}
	var index overlayFile
	check(json.Unmarshal([]byte(files.read(path)), &index))
	for original, replacement := range index.Replace {
		files[original] = files.read(replacement)
	}
	return files
}

// read returns nothing for a file that does not exist.
func (files overlay) read(path string) string {
	if text, isReplaced := files[path]; isReplaced {
		return text
	}
	bytes, _ := ioutil.ReadFile(path)
	return string(bytes)
}

// replace tells whether the pattern matched.
func (files overlay) replace(path, pattern, replacement string) bool {
	text, wanted := files.read(path), regexp.MustCompile("(?m)"+pattern)
	if !wanted.MatchString(text) {
		return false
	}
	files[path] = wanted.ReplaceAllString(text, replacement)
	return true
}

// write returns the value for Go's -overlay.
func (files overlay) write(directory string) string {
	check(os.MkdirAll(directory, 0700))
	index := overlayFile{map[string]string{}}
	for original, text := range files {
		path := filepath.Join(directory, fmt.Sprint(len(index.Replace), "-", filepath.Base(original)))
		index.Replace[original] = path
		check(ioutil.WriteFile(path, []byte(text), 0600))
	}
	text, _ := json.Marshal(index)
	path := filepath.Join(directory, "overlay")
	check(ioutil.WriteFile(path, text, 0600))
	return path
}
