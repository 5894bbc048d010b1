(ns dev.ariadne.checker.knossos.options
  "Detects misspelt options. Other unknown keys are allowed, because Jepsen passes one map to its generator and its checker.")

(defn- distance
  "Returns the number of insertions, deletions and replacements that turn one string into the other."
  [one other]
  (peek (reduce (fn [above letter]
                  (reduce (fn [row [diagonal up other-letter]]
                            (conj row (min (inc (peek row)) (inc up) (if (= letter other-letter) diagonal (inc diagonal)))))
                          [(inc (first above))]
                          (map vector above (rest above) other)))
                (vec (range (inc (count other))))
                one)))

(defn check-spelling
  "Throws if a key of opts is not in the set of known options, but resembles one of them."
  [known opts]
  (doseq [given  (remove known (filter keyword? (keys opts)))
          option known
          :when  (<= (distance (name given) (name option)) 2)]
    (throw (IllegalArgumentException. (str "unknown option " given "; did you mean " option "?")))))
